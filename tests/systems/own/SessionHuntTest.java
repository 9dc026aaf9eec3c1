package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import hunt.Hunt;
import hunt.Replay;
import hunt.Target;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kit.Case;
import kit.Repository;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.coordination.Coordination;
import systems.queue.Queues;

/** Runs the workloads of queues and locks under each load shape. */
@Tag("long")
class SessionHuntTest {
    @TempDir
    private Path folder;

    private Result run(String system, String driver, List<String> flags, Case.Body body) {
        Path file = Repository.find().root().resolve("tests/systems/own/" + driver + ".java");
        List<String> words = new ArrayList<>(List.of("--driver", file.toString(), "--seed", "1"));
        words.addAll(flags);
        return TestCase.runOn(system, folder, words, body);
    }

    private static Replay rounds(String driver, String settings, String... loads) {
        Stream<String> rounds = Stream.of(loads)
                .flatMap(load -> Stream.of("round load=" + load, "kill 1", "recover", "await 30 writes"));
        return Replay.on(driver)
                .attempts(1)
                .steps(Stream.concat(Stream.of("settings disk-mode=real " + settings), rounds)
                        .toArray(String[]::new));
    }

    private static Target.Setup withoutLinks(Target.Setup setup) {
        return new Target.Setup(setup.name(), false, false, setup.choices());
    }

    private Result huntQueues(String order, String... loads) {
        Case.Body hunt = c -> Hunt.run(c, setup -> Queues.huntTarget(c, withoutLinks(setup)));
        return run(
                "queue",
                "MemoryQueue",
                List.of(),
                rounds("MemoryQueue", "order=" + order, loads).of(hunt));
    }

    private Result huntLocks(List<String> flags, String... loads) {
        Case.Body hunt = c -> Hunt.run(c, setup -> Coordination.huntTarget(c, withoutLinks(setup)));
        return run(
                "coordination",
                "MemoryLocks",
                flags,
                rounds("MemoryLocks", "", loads).of(hunt));
    }

    @Test
    void aSoundQueuePassesEachShapeAndKeepsItsBacklogAcrossRounds() {
        Result result = huntQueues("fifo", "growth", "hot-key", "saturated", "slow-consumers");
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void theBacklogOfTheLastRoundIsCheckedBeforeItsClusterEnds() {
        Result result = huntQueues("lifo", "growth");
        assertThat(result.reason(), result.verdict(), is(Verdict.FAIL));
        assertThat(result.reason(), containsString("history.in-order"));
    }

    @Test
    void soundLocksPassEachShape() {
        Result result = huntLocks(List.of(), "growth", "hot-key", "saturated", "slow-consumers");
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void twoHoldersOfAHotLockAreFound() {
        Result result = huntLocks(List.of("--defect", "always-granted", "--defect", "always-held"), "hot-key");
        assertThat(result.reason(), containsString("history.one-holder"));
    }

    @Test
    void anExceptionInTheTurnOfACaseIsNotBlamedOnTheServer() {
        Result result = run("queue", "MemoryQueue", List.of(), c -> {
            Queues queues = Queues.start(c);
            queues.work("broken", 1, _ -> {
                throw new NullPointerException("a bug of the case");
            });
            queues.carriesOn();
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.ERROR));
        assertThat(result.reason(), containsString("a bug of the case"));
    }
}
