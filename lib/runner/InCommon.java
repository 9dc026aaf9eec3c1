package runner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import kit.Result.CheckResult;
import kit.Result.Failure;
import kit.Result.NodeState;
import kit.TextFile;
import kit.Unchecked;
import kit.Verdict;

/** What red cases share in their first wrong answers: one bug turns many cases red. */
final class InCommon {
    private static final Pattern ANSWERED = Pattern.compile("(?s).* on (\\S*?)n(\\d+) -> (.*) after \\d+ ms");
    /** The name that the judge of a history gives, as in "was not: stale read of k1". */
    private static final Pattern ANOMALY = Pattern.compile("^was not[^:\\n]*: ([a-z -]+?)(?: of |:)");

    private static final String HISTORY = "histories show ";

    private InCommon() {}

    /** A line for each group: those of one anomaly, which says more than a fault before it, then the largest. */
    static List<String> lines(List<CaseOutcome> red) {
        Map<String, List<String>> sharing = new LinkedHashMap<>();
        for (CaseOutcome o : red)
            o.result().telling(Verdict.FAIL).stream()
                    .limit(1)
                    .flatMap(first -> traits(o, first).stream())
                    .forEach(trait -> sharing.computeIfAbsent(trait, k -> new ArrayList<>())
                            .add(o.turn().id()));
        List<String> lines = new ArrayList<>();
        while (true) {
            sharing.values().removeIf(cases -> cases.size() < 2);
            if (sharing.isEmpty()) return lines;
            String most = Collections.max(
                    sharing.keySet(),
                    Comparator.comparing((String t) -> t.startsWith(HISTORY))
                            .thenComparing(t -> sharing.get(t).size()));
            List<String> group = sharing.remove(most);
            if (most.startsWith(HISTORY))
                most += sharing.keySet().stream()
                        .filter(t -> !t.startsWith("expected"))
                        .filter(t -> sharing.get(t).containsAll(group))
                        .findFirst()
                        .map(t -> ", " + t)
                        .orElse("");
            lines.add("  " + group.size() + " of " + red.size() + "  " + most + ": " + String.join(" ", group));
            sharing.values().forEach(cases -> cases.removeAll(group));
        }
    }

    /** Where as many cases share several, the first one explains most. */
    private static List<String> traits(CaseOutcome o, CheckResult check) {
        if (check.failures().isEmpty()) return List.of();
        boolean followers = check.failures().stream().allMatch(f -> isOfFollower(o, f));
        Failure first = check.failures().getFirst();
        String words = ("expected " + first.expected() + ", got " + first.got()).split(":?\\R")[0];
        List<String> traits = new ArrayList<>(List.of(words));
        long at = first.atMs() == null ? Long.MAX_VALUE : first.atMs();
        boolean restarted = o.result().nodes().stream()
                .anyMatch(node -> node.changes().stream()
                        .dropWhile(change -> change.state() != NodeState.DEAD)
                        .skip(1)
                        .anyMatch(change -> change.atMs() <= at));
        if (followers) traits.addFirst("all wrong answers came from followers" + (restarted ? " after a restart" : ""));
        if (restarted) traits.add("after a restart");
        o.result().faults().stream()
                .filter(f -> f.atMs() <= at)
                .map(f -> f.untilMs() != null && f.untilMs() <= at ? "after a " + f.name() : "during a " + f.name())
                .distinct()
                .forEach(traits::add);
        o.result().telling(Verdict.FAIL).stream()
                .flatMap(failed -> failed.failures().stream())
                .flatMap(f -> ANOMALY.matcher(f.got()).results())
                .limit(1)
                .forEach(name -> traits.add(HISTORY + '"' + name.group(1) + '"'));
        return traits;
    }

    /** Whether the last answer before was the wrong one, by a node that named another as leader then. */
    private static boolean isOfFollower(CaseOutcome o, Failure f) {
        var answered = ANSWERED.matcher(f.asked().isEmpty() ? "" : f.asked().getLast());
        if (!answered.matches() || !f.got().contains(answered.group(3))) return false;
        String node = answered.group(2);
        long begun = o.result().nodes().stream()
                .filter(n -> n.id().equals(answered.group(1) + "n" + node))
                .mapToLong(n -> n.changes().getFirst().atMs())
                .findFirst()
                .orElse(0);
        return Unchecked.orElse("", () -> TextFile.of(o.folder().resolve(answered.group(1) + "leaders.txt")))
                .lines()
                .map(line -> line.split(" ")) // when, which node, whether it answered, whom it named
                .takeWhile(words -> Long.parseLong(words[0]) <= f.atMs() - begun)
                .filter(words -> words[1].equals(node) && words[2].equals("yes"))
                .reduce((earlier, later) -> later)
                .filter(words -> !words[3].equals(node))
                .isPresent();
    }
}
