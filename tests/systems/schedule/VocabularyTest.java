package systems.schedule;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class VocabularyTest {
    private static Vocabulary words(boolean breaks) {
        var empty = breaks ? new Vocabulary(3, 10) : new Vocabulary(3);
        return empty.writes("written", "put", "size=0,1,9", "by=one,two")
                .deletes("delete", "by=one,two")
                .reads("get", "part=all,first,last", "if=none,same")
                .overall("list", "limit=1,2");
    }

    /** What a key went through, by the operations alone: a delete of what was never written leaves it new. */
    private static String after(Step.Ask ask, String before) {
        return switch (ask.operation()) {
            case "put" -> "written";
            case "delete" -> before.equals("new") ? "new" : "deleted";
            default -> before;
        };
    }

    private static Set<Set<String>> pairs(Schedule run) {
        Map<String, String> states = new HashMap<>();
        Set<Set<String>> seen = new HashSet<>();
        for (Step step : run.steps()) {
            if (!(step instanceof Step.Ask ask)) continue;
            Map<String, String> all = new HashMap<>(ask.options());
            String key = all.remove("key");
            if (key != null) all.put("state", states.getOrDefault(key, "new"));
            for (var one : all.entrySet())
                for (var other : all.entrySet())
                    if (!one.equals(other)) seen.add(Set.of(ask.operation(), "" + one, "" + other));
            if (key != null) states.put(key, after(ask, states.getOrDefault(key, "new")));
        }
        return seen;
    }

    @Property(tries = 100)
    void everyPairOfOptionsStatesAndNodesIsThere(@ForAll long seed, @ForAll boolean breaks) {
        // put: sizes, interfaces, states and nodes, 3 x 2 x 3 x 3; delete: 2 x 3 x 3; get: 3 x 2 x 3 x 3; list: 2 x 3
        assertThat(pairs(words(breaks).drawn(seed)), hasSize(45 + 21 + 45 + 6));
    }

    @Property(tries = 100)
    void aRequestGoesToANodeThatRuns(@ForAll long seed) {
        Schedule run = words(true).drawn(seed);
        assertThat(Standing.sensible(3, run.steps()), is(run.steps()));
        assertThat(
                run.steps().stream()
                        .filter(s -> s.toString().startsWith("kill "))
                        .count(),
                greaterThan(0L));
    }

    @Test
    void aSeedMeansTheseSteps() {
        assertThat(words(true).drawn(7).toString(), is(words(true).drawn(7).toString()));
        assertThat(
                words(true).drawn(7).stored().hash(),
                is(not(words(true).drawn(8).stored().hash())));
    }

    @Test
    void aRequestIsReadAsItWasWritten() {
        var ask = Step.parse("put key=3 size=4096 node=2");
        assertThat(ask, is(new Step.Ask("put", Map.of("node", "2", "size", "4096", "key", "3"))));
        assertThat(ask, hasToString("put key=3 size=4096 node=2"));
        assertThat(ask.nodes(), is(Set.of(2)));
    }

    @Test
    void theModelKnowsWhatMayBeRead() {
        var owed = new Owed();
        owed.has("a", "one");
        owed.mayHave("a", "two");
        owed.has("b/1", "x");
        owed.has("b/2", "x");
        owed.mayHave("c", "x");
        assertThat(owed.of("a"), containsInAnyOrder("one", "two"));
        assertThat(owed.of("none"), contains(Owed.NOTHING));
        assertThat(owed.listed("", "", "/"), is(List.of("a", "b/")));
        assertThat(owed.listed("b/", "b/1", ""), is(List.of("b/2")));
        owed.has("a", Owed.NOTHING);
        assertThat(owed.listed("", "", ""), is(List.of("b/1", "b/2")));
    }
}
