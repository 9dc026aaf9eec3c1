package systems.service;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static systems.service.SumIs.sumIs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import kit.TestCase;
import kit.Verdict;
import org.hamcrest.Matcher;
import org.hamcrest.StringDescription;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values that were sent to a service are found again: none is lost, none comes twice, each client's come in order. */
class SentValuesTest {
    @TempDir
    Path temp;

    private static <T> String mismatch(T actual, Matcher<? super T> expected) {
        var text = new StringDescription();
        if (!expected.matches(actual)) expected.describeMismatch(actual, text);
        return text.toString();
    }

    /** Sends three values: the first is acknowledged, the second refused, and the third gets no answer. */
    private void afterThree(Consumer<SentValues> judge) {
        var result = TestCase.run(temp, c -> {
            var node = Service.of(c)
                    .command(n -> List.of("sleep", "60"))
                    .ready(ServiceNode::isAlive)
                    .start()
                    .node(1);
            var sent = SentValues.of(c);
            Thread.currentThread().setName("c1");
            sent.send(node, value -> true);
            sent.send(node, value -> false);
            try {
                sent.send(node, value -> {
                    throw new IOException("reset");
                });
            } catch (IOException e) {
                c.check("it.is-told", e.getMessage(), is("reset"));
            }
            judge.accept(sent);
        });
        assertThat(result.reason(), result.verdict().good(), is(true));
    }

    @Test
    void anAcknowledgedValueIsThere() {
        afterThree(sent -> {
            Matcher<Collection<String>> all = sent.areAllThere();
            assertThat(mismatch(List.of("c1-1"), all), is(""));
            assertThat(mismatch(List.of("c1-3", "c1-1", "c1-2"), all), is(""));
            assertThat(
                    mismatch(List.of("c1-2"), all),
                    matchesRegex("1 values found, 1 wrong or missing:\n"
                            + "  c1-1 is missing: sent c1-1 to node at \\d+ ms -> acknowledged"));
            assertThat(mismatch(List.of("c1-1", "x"), all), endsWith("x is there, and no client sent it"));
        });
    }

    @Test
    void eachComesOnceAndInItsOrder() {
        afterThree(sent -> {
            Matcher<Collection<String>> once = sent.comeOnceAndInOrder();
            assertThat(mismatch(List.of(), once), is(""));
            assertThat(mismatch(List.of("c1-1", "c1-3"), once), is(""));
            assertThat(mismatch(List.of("c1-1", "c1-2", "c1-1"), once), containsString("c1-1 comes twice: sent c1-1"));
            assertThat(mismatch(List.of("c1-3", "c1-1"), once), containsString("c1-1 comes after number 3"));
        });
    }

    @Test
    void ofManyLostValuesTheFirstAndTheLastAreNamedInTheOrderOfSending() {
        var result = TestCase.run(temp, c -> {
            var node = Service.of(c)
                    .command(n -> List.of("sleep", "60"))
                    .ready(ServiceNode::isAlive)
                    .start()
                    .node(1);
            var sent = SentValues.of(c);
            Thread.currentThread().setName("c1");
            for (int i = 0; i < 12; i++) sent.send(node, value -> true);
            c.check(
                    "told.in-order",
                    mismatch(List.<String>of(), sent.areAllThere()).replaceAll(" is missing.*", ""),
                    is("0 values found, 12 wrong or missing:\n  c1-1\n  c1-2\n  c1-3\n  c1-4\n  and the last: c1-12"));
        });
        assertThat(result.reason(), result.verdict().good(), is(true));
    }

    /** The server applies a value that it did not acknowledge at any later time, or never. */
    @Test
    void lateValuesAreLegalAndAnyLossOrRepeatIsNot() {
        var result = TestCase.run(temp, c -> {
            var node = Service.of(c)
                    .command(n -> List.of("sleep", "60"))
                    .ready(ServiceNode::isAlive)
                    .start()
                    .node(1);
            for (int seed = 0; seed < 100; seed++) {
                var random = new Random(seed);
                var sent = SentValues.of(c);
                List<String> stored = new ArrayList<>();
                List<String> delayed = new ArrayList<>();
                sent.send(node, stored::add);
                for (int i = 0; i < 30; i++) {
                    sent.send(node, value -> random.nextInt(5) == 0 ? !delayed.add(value) : stored.add(value));
                    if (!delayed.isEmpty() && random.nextInt(4) == 0) stored.add(delayed.removeLast());
                }
                c.check("correct.all-there", stored, sent.areAllThere());
                c.check("correct.in-order", stored, sent.comeOnceAndInOrder());
                c.check("lost.is-caught", stored.subList(1, stored.size()), not(sent.areAllThere()));
                c.check("reversed.is-caught", stored.reversed(), not(sent.comeOnceAndInOrder()));
                stored.add(stored.get(random.nextInt(stored.size())));
                c.check("repeated.is-caught", stored, not(sent.comeOnceAndInOrder()));
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void fractionsOfASumCount() {
        var random = new Random(1);
        double from = 100;
        double to = 200;
        for (int i = 0; i < 1000; i++) {
            double amount = random.nextInt(-999, 1000) / 100.0;
            from -= amount;
            to += amount;
            assertThat(mismatch(List.of(from, to), sumIs(300)), is(""));
            assertThat(mismatch(List.of(from, to + 0.01), sumIs(300)), is("the sum was 300.01"));
        }
        assertThat(mismatch(Arrays.asList(300, null), sumIs(300)), containsString("a number is missing"));
    }

    @Test
    void aSumStays() {
        assertThat(mismatch(List.of(100, 200), sumIs(300)), is(""));
        assertThat(mismatch(List.of(100, 199), sumIs(300)), is("the sum was <299L>"));
    }
}
