package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownAnswerTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        was <206> | was <206>
        was "http://127.0.0.1:40123/a" | was "http://127.0.0.1:{number}/a"
        was "k4711001 after 1203 ms" | was "k4711001 after {number} ms"
        was "run 1223667577" | was "run {number}"
        was "9f86d081884c7d65 at 2026-12-18T17:28:04Z" | was "{hex} at {text}"
        was [a.b, (c)] | was [a.b, (c)]\
        """)
    void whatDiffersEachTimeBecomesAPlace(String got, String known) {
        KnownAnswer answer = KnownAnswer.of(got, "is <200>");
        assertThat(answer.text(), is(known));
        assertThat(answer.is(got), is(true));
        assertThat(answer.is(got + "!"), is(false));
    }

    @Test
    void aBrokenHistoryIsKnownByWhatIsWrongWithIt() {
        String told = "was not: stale read of k231-watched-%d:\n"
                + "  A  %d.277 – 1117.808 ms  set \"old\" on node %d by c4138\n"
                + "  1. A ended before B began.";
        KnownAnswer answer = KnownAnswer.of(told.formatted(1, 605, 3), "linearizable");
        assertThat(answer.text(), is("was not: stale read of k231-{text}"));
        assertThat(answer.is(told.formatted(2, 777, 1)), is(true));
        assertThat(answer.is(told.formatted(1, 605, 3).replace("stale read", "lost acknowledged write")), is(false));
        assertThat(
                KnownAnswer.of("<[stale read of k206-load0-27: #7 get = \"old\" on node 1]>", "an empty collection")
                        .text(),
                is("<[stale read of k206-{text}"));
    }

    @Test
    void anyObjectIsKnownByWhatIsWrongWithIt() {
        String told = "was not: contradictory answers of job%d:\n"
                + "  A  %d.277 – 1117.808 ms  take for c1 = true on node1 by c1\n  1. At first it was free.";
        KnownAnswer answer = KnownAnswer.of(told.formatted(1, 605), "linearizable");
        assertThat(answer.text(), is("was not: contradictory answers of {text}"));
        assertThat(answer.is(told.formatted(4, 777)), is(true));
    }

    @Test
    void whatWouldMatchAnyAnswerIsRefused() {
        for (String any : List.of("{text}", "was {text}", "was <{text}>", "was \"{text}\"", " "))
            assertThat(
                    assertThrows(IllegalArgumentException.class, () -> new KnownAnswer(any))
                            .getMessage(),
                    is("'" + any + "' matches any answer"));
    }

    @Test
    void whatWouldMatchTheRightAnswerExcusesNothing() {
        assertThat(new KnownAnswer("was <{number}>").isAlso("is <200>"), is(true));
        assertThat(new KnownAnswer("was <{number}>").isAlso("is one of {\"a\", <200>}"), is(true));
        assertThat(new KnownAnswer("was <206>").isAlso("is <200>"), is(false));
        assertThat(
                "a long number stays what it is where another one is expected",
                KnownAnswer.of("was <1234567>", "is <7654321>").text(),
                is("was <1234567>"));
    }
}
