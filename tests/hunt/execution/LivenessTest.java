package hunt.execution;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import hunt.FakeHunt;
import hunt.FakeReplicas;
import hunt.Hunt;
import hunt.Idle;
import hunt.Round;
import hunt.SimpleTarget;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import kit.Case;
import kit.Result;
import kit.TextFile;
import kit.Unchecked;
import kit.Verdict;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import systems.service.Service;
import systems.service.ServiceCluster;

@Tag("long")
class LivenessTest {
    /** A search for leaks awaits thousands of writes, and reading the server's log for each one is expensive. */
    private static final int WRITES_PER_BATCH = 15;

    private final FakeHunt hunt;

    LivenessTest(@TempDir Path folder) {
        hunt = new FakeHunt(folder);
    }

    private Result replay(FakeReplicas.Defect defect, String steps) {
        return hunt.run("", Idle.replaying(FakeReplicas.hunt(defect), steps.split(";")));
    }

    @ParameterizedTest
    @CsvSource({
        "STAYS_BEHIND, catches-up, kill 3; await 200 writes",
        "NEEDS_ALL_NODES, majority-serves, kill 3; expect write",
        "ACTION_STAYS_BUSY, action-works, expect action compact; kill 3; await write; recover; expect action compact"
    })
    void aStallIsFound(FakeReplicas.Defect defect, String check, String steps) {
        assertThat(replay(defect, steps).reason(), is("999/cluster." + check + "-in-time"));
        Result healthy = replay(FakeReplicas.Defect.NONE, steps);
        assertThat(healthy.reason(), healthy.verdict(), is(Verdict.PASS));
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, kill followers; expect write",
        "ACTION_WORKS_ONCE, expect action compact; kill 3; recover; expect action compact",
        "ACTION_NEEDS_LEADER, expect action compact; kill 1; await write; recover; expect action compact",
        "ACTION_STAYS_BUSY, expect action compact; kill 3; expect action compact"
    })
    void anExpectationThatIsNotOwedNeitherFailsNorPasses(FakeReplicas.Defect defect, String steps) {
        Result result = replay(defect, steps);
        assertThat(result.reason(), result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.checksWith(Verdict.FAIL), is(empty()));
    }

    @Test
    void eachTransferGoesToTheLeaderThatTheLastOneMade() {
        List<Boolean> reachedLeader = new CopyOnWriteArrayList<>();
        Case.Body body =
                c -> Hunt.run(c, _ -> new FakeReplicas(c, 3, FakeReplicas.Defect.NONE).transferring(reachedLeader));
        hunt.run("", Idle.replaying(body, "expect action transfer-leader"));
        assertThat(reachedLeader.subList(0, 4), is(List.of(true, true, true, true)));
    }

    @Test
    void noRestartFollowsOnAStall() {
        Result result =
                replay(FakeReplicas.Defect.STAYS_BEHIND, "kill 3; await 200 writes; recover; await catch-up; kill all");
        assertThat(result.faults(), hasSize(1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kept.append(open(os.devnull))|FAIL|descriptors of all nodes",
                "threading.Timer(900, int).start()|FAIL|threads of all nodes",
                "tempfile.NamedTemporaryFile(dir='.', suffix='.tmp', delete=False).close()|FAIL|temporary files of all"
                        + " nodes",
                "len(kept) < 20 and kept.append(open(os.devnull))|PASS|''",
                "(kept.append(open(os.devnull)), signal.alarm(2))|PASS|''"
            })
    void onlySteadyGrowthThatStaysIsALeak(String onResume, Verdict verdict, String message) {
        String server = """
            import os, signal, tempfile, threading, time
            kept = []
            signal.signal(signal.SIGCONT, lambda *_: (%s, print('resumed', flush=True)))
            signal.signal(signal.SIGALRM, lambda *_: kept.clear())
            print('up', flush=True)
            while True: time.sleep(0.002)
            """.formatted(onResume);
        Case.Body body = c -> Hunt.run(c, _ -> {
            var cluster = Service.of(c)
                    .onLoopback()
                    .command(_ -> List.of("python3", "-c", server))
                    .ready(node -> !node.process().logTail().endsWith("| "))
                    .start();
            return SimpleTarget.of(cluster, round -> applyFaults(c, cluster, round));
        });
        Result result = hunt.run("--time-scale 0.1", Idle.replaying(body, "expect no-leak pause 1"));
        assertThat(result.reason(), result.verdict(), is(verdict));
        assertThat(result.checksWith(Verdict.FAIL).toString(), containsString(message));
    }

    /** After a pause, a write succeeds only once the server has handled the resumption. */
    private static void applyFaults(Case c, ServiceCluster cluster, Round round) {
        Runnable write = () -> {
            long began = System.nanoTime();
            long pauses =
                    c.faults().stream().filter(fault -> fault.untilMs() != null).count();
            String log =
                    Unchecked.get(() -> TextFile.of(cluster.node(1).process().log()));
            boolean resumed = StringUtils.countMatches(log, "resumed") >= pauses;
            for (int i = 0; i < WRITES_PER_BATCH; i++) round.count("write", true, began, resumed);
        };
        try (var writer = Executors.newSingleThreadScheduledExecutor()) {
            var _ = writer.scheduleWithFixedDelay(write, 0, 10, TimeUnit.MILLISECONDS);
            round.applyFaults();
        }
    }
}
