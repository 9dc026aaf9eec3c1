package systems.queue;

import cluster.Node;
import driver.QueueServer;
import driver.QueueServer.Settings;
import hunt.Round;
import hunt.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import systems.own.DrivenCluster;
import systems.own.SessionLoad;
import workload.ClientGroup;
import workload.Generator;
import workload.LoadShape;
import workload.WorkloadRunner;

/** A running message queue, its clients, and the judge of what they saw (docs/systems/queue.md). */
public final class Queues extends DrivenCluster<QueueServer, QueueClient> {
    /** The queue that {@link #work} fills and empties. */
    public static final String JOBS = "jobs";
    /** The queue that {@link #work} only fills, so that old messages meet every fault. */
    public static final String BACKLOG = "backlog";

    /** A backlog that has grown stays for so many rounds, its own included. The next one drains it. */
    private static final int BACKLOG_ROUNDS = 2;

    final QueueHistory history = new QueueHistory();
    private final AtomicInteger messages = new AtomicInteger();
    private int backlogRoundsLeft;
    /** The workload of the last round, if it has left its backlog. */
    private Optional<QueueWorkload> undrained = Optional.empty();

    private Queues(Case c, List<Enum<?>> needs) {
        super(c, new ThisSystem(), QueueServer.Feature.SYNCS, needs);
    }

    /** Starts the cluster, or skips the case where the server lacks a feature or a {@link Need}. */
    public static Queues start(Case c, Enum<?>... needs) {
        var queues = new Queues(c, List.of(needs));
        queues.start(client -> client.declare("trial", Settings.NONE).poll("trial"));
        return queues;
    }

    /** Starts the next cluster of a hunt. */
    public static Target huntTarget(Case c, Target.Setup setup) {
        Queues queues = start(c, needsOf(setup));
        return queues.inRounds(queues::workloadOf, () -> queues.undrained.ifPresent(queues::drainAndCheck));
    }

    private QueueWorkload workloadOf(Round round, SessionLoad<QueueClient> load) {
        backlogRoundsLeft = load.shape() == LoadShape.GROWTH ? BACKLOG_ROUNDS : Math.max(0, backlogRoundsLeft - 1);
        int largeBytes = round.choices().choose("large-values", 0, 0, 20_000);
        round.requireEvidence(QueueWorkload.REMOVED, "no acknowledgement had an effect: each message came again");
        var workload = new QueueWorkload(this, load, largeBytes, backlogRoundsLeft > 0);
        undrained = backlogRoundsLeft > 0 ? Optional.of(workload) : Optional.empty();
        return workload;
    }

    @Override
    protected QueueClient open(int node) {
        return new QueueClient(this, node, server, history);
    }

    /** The time in which a message that is due must reach a consumer. */
    public Duration deliveryBound() {
        return seconds(30);
    }

    /** Creates a queue or changes its settings, and returns its name. */
    public String declare(String queue, Settings settings) {
        patiently(client -> client.declare(queue, settings));
        return queue;
    }

    public String declare(String queue) {
        return declare(queue, Settings.NONE);
    }

    /** Starts producers and consumers at all nodes. The consumers give each tenth message back. */
    public void work() {
        declareWorkQueues();
        steadyWorkload().clients().forEach(this::startWork);
        carriesOn();
    }

    private QueueWorkload steadyWorkload() {
        return new QueueWorkload(this, steadyLoad(), 0, false);
    }

    void declareWorkQueues() {
        List.of(JOBS, BACKLOG).forEach(this::declare);
    }

    int nextMessageNumber() {
        return messages.incrementAndGet();
    }

    /** Stops the work, drains its queues, and judges the life of each message. */
    public void judge() {
        c.step("the queues are drained, and the history is judged", () -> {
            stopWork();
            drainAndCheck(steadyWorkload());
        });
    }

    private void drainAndCheck(QueueWorkload workload) {
        try (WorkloadRunner runner = steadyRunner()) {
            workload.drainAll(runner);
        }
        c.trail().forget();
        workload.checkDrained(c);
    }

    /** Drains these queues side by side. Returns whether that proves that a missing message is lost, and not late. */
    boolean drain(WorkloadRunner runner, List<String> names) {
        List<Drain> drains = names.stream().map(name -> new Drain(this, name)).toList();
        return atAnyNode(node -> {
            Generator<QueueClient> turn =
                    caller -> drains.get(caller.number() - 1).resume(caller);
            List<Integer> at = List.of((node - 1) % nodes().size() + 1);
            runner.runOnce(ClientGroup.readers("drain", steadyLoad().connector(), at, turn)
                    .count(drains.size()));
            drains.forEach(Drain::requireEnded);
            return drains.stream().anyMatch(Drain::provesLoss);
        });
    }

    List<String> withFileWarnings(List<String> losses) {
        List<Path> logs = processes.nodes().stream().map(Node::log).toList();
        return FileWarnings.appendTo(losses, logs, c.workspace().dataFolder());
    }

    /** Arguments for messages that two consumers had at once; faults may cause that, so a quiet case asks. */
    public List<String> shared() {
        return history.shared();
    }
}
