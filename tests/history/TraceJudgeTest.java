package history;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import history.TraceEvent.Kind;
import history.TraceReplay.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kit.SetupError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Good traces pass, each wrong one is refused with its reason, and a judge that takes anything is found out. */
@Tag("long")
class TraceJudgeTest {
    private static final TraceEvent FIRST = TraceEvent.put("a", "w1", "e1", 1, 3);
    private static final TraceEvent SECOND = TraceEvent.put("a", "w2", "e2", 2, 2);
    private static final TraceEvent GONE = TraceEvent.delete("a", "d1", 3, 2);
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private final TraceJudge judge = new TraceJudge(2, 3, TraceReplay.bundledTlc(), LIMIT);
    @TempDir Path temp;

    @Test void aGoodTraceIsAccepted() {
        var trace = List.of(FIRST, TraceEvent.putRetry("a", "w1", "e1", 1, 3), SECOND, GONE, TraceEvent.put("a", "w3", "e1", 4, 3));
        assertThat(judge.judge(temp, trace, 2).outcome(), is(Outcome.ACCEPTED));
    }

    @Test void aSkippedGenerationIsRefusedAtItsEvent() {
        var judgement = judge.judge(temp, List.of(FIRST, TraceEvent.put("a", "w2", "e2", 3, 2)), 0);
        assertThat(judgement.outcome(), is(Outcome.REJECTED));
        assertThat(judgement.reason(), containsString("event 2 of 2"));
    }

    @Test void aRetryOfWhatWasNeverWrittenIsRefused() {
        assertThat(judge.judge(temp, List.of(FIRST, TraceEvent.putRetry("a", "w9", "e1", 1, 3)), 0).outcome(), is(Outcome.REJECTED));
    }

    @Test void aWriteBelowTheQuorumIsRefused() {
        assertThat(judge.judge(temp, List.of(FIRST, TraceEvent.put("a", "w2", "e2", 2, 1)), 0).outcome(), is(Outcome.REJECTED));
    }

    /** The second judge is blind for the change: the event that the self-test changes is right only after it. */
    @Test void aJudgeThatTakesTheChangedTraceIsNoJudge() {
        var rightOnceChanged = List.of(TraceEvent.put("a", "w1", "e1", 0, 3));
        var error = assertThrows(SetupError.class, () -> judge.judge(temp, rightOnceChanged, 0));
        assertThat(error.getMessage(), containsString("event 1"));
    }

    @Test void textsAreAnyAndAWriteBelowTheQuorumMayBeTriedAgain() {
        String id = "\"w\\\n +%";
        var below = new TraceEvent(Kind.PUT, "none", id, "é", 1, 1, false, false);
        var again = TraceEvent.put("none", id, "é", 2, 2);
        var repeated = TraceEvent.putRetry("none", id, "é", 2, 2);
        assertThat(replayed(below, FIRST, again, repeated), is("ACCEPTED: all 4 events are legal"));
        assertThat(replayed(), is("ACCEPTED: all 0 events are legal"));
    }

    @Test void aRefusedPutIsToldWithAllObjectionsAndWhatWasBefore() {
        var wrong = new TraceEvent(Kind.PUT, "a", "w1", "none", Long.MAX_VALUE, 1, true, true);
        assertThat(replayed(FIRST, wrong), endsWith("""
            by event 2 of 2 (put of "a", write id "w1", generation 9223372036854775807, etag none, committed 1, \
            from cache): \
            a first put was answered from the cache; a put has no etag; generation is not the one after the head's; \
            quorum_reached does not follow from committed_replicas; write id was used before on this path; \
            before it, the head was generation 1, put by event 1, \
            the write id was used by event 1 (generation 1, etag e1)"""));
    }

    @Test void aRefusedRetryIsToldWithAllObjections() {
        var unknown = new TraceEvent(Kind.PUT_RETRY, "a", "d1", "e1", 3, 1, false, false);
        assertThat(replayed(FIRST, SECOND, GONE, unknown), endsWith("""
            a retry was not answered from the cache; a retry without quorum; \
            committed_replicas is below the write quorum; retry of a write id never committed on this path; \
            before it, the head was generation 3, deleted by event 3"""));
        assertThat(replayed(FIRST, SECOND, TraceEvent.putRetry("a", "w1", "e2", 2, 3), GONE), containsString(
            "event 3 of 4 (put_retry of \"a\", write id \"w1\", generation 2, etag e2, committed 3, from cache): "
                + "etag differs from the first answer; generation differs from the first answer; before it"));
    }

    @Test void aRefusedDeleteIsToldWithAllObjections() {
        assertThat(replayed(new TraceEvent(Kind.DELETE, "a", "d1", "e1", 0, 1, false, true)), endsWith("""
            a delete has an etag; a delete was answered from the cache; a delete without quorum; \
            committed_replicas is below the write quorum; generation is not the one after the head's; \
            before it, the path was never written"""));
    }

    @Test void withoutAVerdictTheReasonIsTold() throws Exception {
        Path other = Path.of(Test.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        assertThat(noVerdict(other, LIMIT),
            allOf(startsWith("TLC gave no verdict (exit code 1"), containsString("tlc.log"),
                containsString("ClassNotFound")));
        assertThat(noVerdict(TraceReplay.bundledTlc(), Duration.ofMillis(9)),
            startsWith("TLC gave no verdict within PT0.009S"));
        assertThat(noVerdict(temp.resolve("none.jar"), LIMIT), startsWith("no TLC jar at "));
    }

    @Test void aTraceFileHasOneEventPerLine() throws Exception {
        Path file = temp.resolve("trace.json");
        TraceReplay.writeJson(file, List.of());
        assertThat(Files.readString(file), is("[]\n"));
        TraceReplay.writeJson(file, List.of(TraceEvent.put("ä\"\n", null, "e1", Long.MAX_VALUE, 3), GONE));
        assertThat(Files.readString(file), is("""
            [{"kind":"put","path":"ä\\"\\n","write_id":"auto-put-g9223372036854775807","etag":"e1",\
            "generation":9223372036854775807,"committed_replicas":3,"quorum_reached":true,"from_cache":false},
             {"kind":"delete","path":"a","write_id":"d1","etag":"none",\
            "generation":3,"committed_replicas":2,"quorum_reached":true,"from_cache":false}]
            """));
    }

    private String noVerdict(Path tlcJar, Duration limit) {
        return assertThrows(IllegalStateException.class,
            () -> TraceReplay.check(temp, List.of(FIRST), new TraceJudge(2, 3, tlcJar, limit))).getMessage();
    }

    private String replayed(TraceEvent... trace) {
        var judgement = TraceReplay.check(temp, List.of(trace), judge);
        return judgement.outcome() + ": " + judgement.reason();
    }
}
