package workload;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kit.Unchecked;
import search.Dice;

/**
 * Lets a hunt place the turns of a runner's clients. Turns of the first overlapping writers and readers go to any node
 * on request. Other clients keep their connections and state, and are only woken. Internal.
 */
public final class LeanClients {
    /** For each node. */
    private static final int MAX_PENDING = 32;

    /** Sessions, locks and watches stay in use. */
    private static final int MAX_SLEEP_MS = 800;

    private final WorkloadRunner runner;
    private final List<Sleeper> sleepers = new CopyOnWriteArrayList<>();
    private final Multiset<Integer> pending = ConcurrentHashMultiset.create();
    private volatile Optional<RunningGroup<?>> writers = Optional.empty();
    private volatile Optional<RunningGroup<?>> readers = Optional.empty();
    private volatile Mode mode = Mode.FULL;
    private volatile boolean isInUse;
    private volatile int burstNode;

    public enum Mode {
        /** Clients run as their load shape says. */
        FULL,
        /** Clients run as under a light load, except for those whose turns are placed. */
        LIGHT,
        /** The clients of one node run as their load shape says. */
        BURST,
        ASLEEP
    }

    private record Sleeper(int node, boolean takesPart, Semaphore alarm) {}

    LeanClients(WorkloadRunner runner) {
        this.runner = runner;
    }

    public static LeanClients of(WorkloadRunner runner) {
        return runner.lean;
    }

    void add(RunningGroup<?> group) {
        if (group.spec.rhythm.isEmpty()) return;
        if (group.spec.role == ClientGroup.Role.WRITER) writers = writers.or(() -> Optional.of(group));
        else readers = readers.or(() -> Optional.of(group));
    }

    public void enter(Mode next) {
        if (next == mode) return;
        mode = next;
        isInUse = true;
        for (Sleeper sleeper : sleepers) if (mayRun(sleeper)) sleeper.alarm.release();
    }

    public void beginBurstAt(int node) {
        burstNode = node;
        enter(Mode.BURST);
    }

    private boolean mayRun(Sleeper sleeper) {
        return switch (mode) {
            case FULL -> true;
            case LIGHT -> sleeper.takesPart;
            case BURST -> sleeper.takesPart || isAt(sleeper, burstNode);
            case ASLEEP -> false;
        };
    }

    /** Where no write can be placed, any client may be the one that reaches the node. */
    private boolean isAt(Sleeper sleeper, int node) {
        return sleeper.node == node || writers.isEmpty();
    }

    boolean isInUse() {
        return isInUse;
    }

    boolean limitsLoad() {
        return mode == Mode.LIGHT || mode == Mode.ASLEEP;
    }

    /** The nodes at which a write can be placed. There are none without overlapping writers. */
    public List<Integer> nodes() {
        return writers.map(group -> group.spec.nodes).orElse(List.of());
    }

    public Rhythm rhythm() {
        return writers.flatMap(group -> group.spec.rhythm).orElse(Rhythm.SPARSE);
    }

    /** Begins a write. The listener learns whether it was served. */
    public void write(int node, Consumer<Boolean> onEnd) {
        writers.ifPresent(group -> begin(group, node, onEnd));
    }

    /** Whether the checks of the round can take many further writes at once. Those of one hot key cannot. */
    public boolean canTakeBacklog() {
        return runner.load() != LoadShape.HOT_KEY
                && writers.filter(group -> !group.spec.hasEnough.getAsBoolean()).isPresent();
    }

    /** As {@link #write}, however many turns are pending at that node. */
    public void addToBacklog(int node, Consumer<Boolean> onEnd) {
        RunningGroup<?> group = writers.orElseThrow();
        group.beginTurnInBacklog(group.spec.nodes.indexOf(node) + 1, runner.newDice(), onEnd);
    }

    public void read(int node) {
        readers.ifPresent(group -> begin(group, node, _ -> {}));
    }

    /** Places turns later, and returns at once. */
    public void after(Duration delay, Runnable placement) {
        runner.spawn("later-turns", () -> {
            runner.sleep(delay);
            placement.run();
        });
    }

    /** Gives a turn to the client of this node that has slept longest; to all clients, if no write can be placed. */
    public void wake(int node) {
        sleepers.stream()
                .filter(sleeper -> sleeper.takesPart && isAt(sleeper, node))
                .limit(writers.isPresent() ? 1 : Long.MAX_VALUE)
                .forEach(sleeper -> sleeper.alarm.release());
    }

    private void begin(RunningGroup<?> group, int node, Consumer<Boolean> onEnd) {
        int number = group.spec.nodes.indexOf(node) + 1;
        if (number == 0 || runner.isStopped() || pending.count(node) >= MAX_PENDING) {
            onEnd.accept(false);
            return;
        }
        pending.add(node);
        group.beginTurn(number, runner.newDice(), served -> {
            pending.remove(node);
            onEnd.accept(served);
        });
    }

    /** Blocks a client until its next turn is due. */
    void awaitTurn(RunningGroup<?> group, int node, boolean isExtra, Dice dice) {
        if (mode == Mode.FULL || group.spec.role == ClientGroup.Role.BACKGROUND) return;
        boolean isPlaced = List.of(writers, readers).contains(Optional.of(group));
        var sleeper = new Sleeper(node, !isPlaced && !isExtra, new Semaphore(0));
        sleepers.add(sleeper);
        try {
            if (runner.isStopped() || mayRun(sleeper)) return;
            Duration limit = sleeper.takesPart ? Duration.ofMillis(dice.between(1, MAX_SLEEP_MS)) : Connector.NO_LIMIT;
            Unchecked.get(() -> sleeper.alarm.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS));
        } finally {
            sleepers.remove(sleeper);
        }
    }
}
