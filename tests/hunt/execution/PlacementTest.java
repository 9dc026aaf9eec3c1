package hunt.execution;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.is;

import deploy.Deployment;
import driver.Told;
import fault.kinds.FaultKinds;
import hunt.FakeHunt;
import hunt.MemoryCluster;
import hunt.Round;
import hunt.Target;
import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import hunt.steps.TakenStep;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import kit.Case;
import kit.Result;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import search.ScheduleStep;
import workload.ClientGroup;
import workload.Connector;
import workload.Generator;
import workload.LeanClients;
import workload.LoadControl;
import workload.LoadShape;
import workload.Rhythm;
import workload.WorkloadRunner;

/** Node 1 leads at first. Requests stay in flight until a test answers them, so no result depends on their speed. */
class PlacementTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);

    @TempDir
    private Path folder;

    private final BlockingQueue<String> sent = new LinkedBlockingQueue<>();
    private final CountDownLatch answers = new CountDownLatch(1);
    private ClusterControl cluster;
    private LeanClients clients;
    private Placement placement;

    /** Has a leader only once its control exists, so that no thread polls the nodes. */
    private final class Replicas implements Target {
        private final Deployment deployment;

        Replicas(Case c) {
            deployment = MemoryCluster.start(c, NODES.size());
        }

        @Override
        public Deployment deployment() {
            return deployment;
        }

        @Override
        public boolean hasLeader() {
            return cluster != null;
        }

        @Override
        public void run(Round round) {}
    }

    @ParameterizedTest
    @CsvSource({"kill, true", "pause, true", "cut, true", "kill-at, false", "sim.starve, false"})
    void requestsSurroundOnlyFaultsThatActAtOnce(String fault, boolean surrounds) {
        assertThat(Placement.surrounds(FaultKinds.find(fault).orElseThrow()), is(surrounds));
    }

    @Test
    void onlyARunningLeaderGetsWritesAfterItsFault() {
        run(() -> {
            placement.afterFault(List.of(2));
            placement.afterFault(List.of(1));
            expect("write 1");
            inject("kill 1");
            placement.afterFault(List.of(1));
            expect();
        });
    }

    @Test
    void aFollowerBehindABrokenLinkGetsRequestsUnlessItIsSilenced() {
        run(() -> {
            placement.afterPartition(Set.of(1, 2));
            expect("read 2", "write 2");
            inject("pause 2");
            placement.afterPartition(Set.of(1, 2));
            expect();
        });
    }

    @Test
    void aPausedNodeIsReadBeforeItResumesAndWrittenIfItLed() {
        run(() -> {
            inject("pause 2");
            placement.beforeRecovery();
            expect("read 2");
            cluster.injector.undoAll();
            inject("pause 1");
            placement.beforeRecovery();
            expect("read 1", "write 1");
        });
    }

    @Test
    void anIdleClusterGetsNoWriteAndASilentOneNothing() {
        run(() -> {
            inject("pause 1");
            cluster.idle = true;
            placement.afterFault(List.of(1));
            placement.beforeRecovery();
            expect("read 1");
            cluster.silent = true;
            placement.beforeRecovery();
            placement.waitBegins(Demand.WRITE);
            placement.advance(Demand.WRITE);
            expect();
        });
    }

    @Test
    void aNewLeaderIsReadAndItsWritesAreReadAtTheDeposedOne() {
        run(() -> {
            inject("pause 1");
            cluster.leadership.update(2, Told.leader(2).inTerm(2));
            placement.waitEnds();
            expect("read 2");

            cluster.leadership.forgetClaim(2); // or a tick could add a write
            placement.aimAtWrites(3);
            placement.advance(Demand.MANY_WRITES);
            expect("write 2", "write 2", "write 2");

            answers.countDown();
            cluster.wakeup.await(TimeUnit.MINUTES.toNanos(1));
            placement.waitEnds();
            expect("read 1");
        });
    }

    @Test
    void withoutBacklogALeaderGetsRequestsOnlyWhenItReturnsDeposed() {
        run(() -> {
            placement = new Placement(cluster, clients, LoadShape.LIGHT, false, 1);
            inject("pause 1");
            placement.afterFault(List.of(1));
            placement.beforeRecovery();
            expect();
            cluster.leadership.update(2, Told.leader(2).inTerm(2));
            placement.beforeRecovery();
            expect("write 1", "read 1");
        });
    }

    @Test
    void writesGoOnWhenNoNodeClaimsToLead() {
        run(() -> {
            inject("kill 1");
            placement.waitBegins(Demand.WRITE);
            for (int tick = 0; tick < 8; tick++) awaitTick(placement.advance(Demand.WRITE));
            expect("write 2", "write 3");
        });
    }

    @Test
    void aBacklogKeepsItsNumberOfWritesInFlightAtAFaultyLeader() {
        run(() -> {
            inject("pause 1");
            cluster.clients = Optional.of(clients);
            Backlog backlog = Backlog.of(cluster, 50, 40).orElseThrow();
            for (int poll = 0; poll < 2; poll++) assertThat(backlog.advance(), is(false));
            expect(Collections.nCopies(40, "write 1").toArray(String[]::new));
            answers.countDown();
            while (!backlog.advance()) cluster.wakeup.await(TimeUnit.MINUTES.toNanos(1));
            expect(Collections.nCopies(10, "write 1").toArray(String[]::new));
        });
    }

    private static void awaitTick(long nanos) throws InterruptedException {
        long due = System.nanoTime() + nanos;
        while (System.nanoTime() - due < 0) TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
    }

    private void inject(String fault) {
        var step = ScheduleStep.parse(fault);
        cluster.injector.inject(FaultKinds.find(step.name()).orElseThrow(), List.of(step), new TakenStep(step));
    }

    /** A last read of its own lets a surplus request show. */
    private void expect(String... requests) throws InterruptedException {
        List<String> wanted = new ArrayList<>(List.of(requests));
        wanted.add("read 3");
        clients.read(3);
        List<String> seen = new ArrayList<>();
        while (seen.size() < wanted.size()) seen.add(sent.poll(1, TimeUnit.MINUTES));
        sent.drainTo(seen);
        assertThat(seen, containsInAnyOrder(wanted.toArray()));
    }

    private Generator<AutoCloseable> sending(String operation) {
        return caller -> {
            sent.add(operation + " " + caller.node());
            answers.await();
        };
    }

    private void run(Case.Work test) {
        Result result = new FakeHunt(folder).run("", c -> {
            var coverage = new Coverage(new Pace());
            coverage.pace.add(1);
            cluster = c.closeAtEnd(new ClusterControl(c, new Replicas(c), coverage));
            cluster.leadership.update(1, Told.leader(1).inTerm(1));
            startClients(c.closeAtEnd(new WorkloadRunner(c, LoadControl.STEADY, 1)));
            placement = new Placement(cluster, clients, LoadShape.LIGHT, true, 1);
            try {
                test.run();
            } finally {
                answers.countDown();
            }
            cluster.injector.undoAll();
            c.check("test.has-ended", true, is(true));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    private void startClients(WorkloadRunner runner) {
        Connector<AutoCloseable> connector = _ -> () -> {};
        clients = LeanClients.of(runner);
        clients.enter(LeanClients.Mode.ASLEEP);
        runner.start(
                ClientGroup.writers("w", connector, NODES, sending("write")).overlapping(Rhythm.SPARSE));
        runner.start(ClientGroup.readers("r", connector, NODES, sending("read")).overlapping(Rhythm.SPARSE));
    }
}
