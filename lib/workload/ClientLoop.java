package workload;

import java.time.Duration;
import java.util.Optional;
import search.Dice;

/** The life of one client: it takes turns at the pace of the load, until its runner stops. */
final class ClientLoop<C> {
    private static final Duration HELD_POLL = Duration.ofMillis(4);
    private static final int FIRST_BACKOFF_MS = 8;
    private static final int MAX_BACKOFF_MS = 250;
    private static final int SLOW_START_REST_MS = 60;
    private static final int STALL_MS = 400;

    private final RunningGroup<C> group;
    private final WorkloadRunner runner;
    private final ClientGroup<C> spec;
    private final int number;
    private final Dice dice;
    private final Optional<OverlappingTurns<C>> overlapping;
    private int backoffMs = FIRST_BACKOFF_MS;

    ClientLoop(RunningGroup<C> group, int number, Dice dice) {
        this.group = group;
        this.number = number;
        this.dice = dice;
        runner = group.runner;
        spec = group.spec;
        overlapping = spec.rhythm.filter(_ -> !isExtra()).map(_ -> new OverlappingTurns<>(group, number, dice));
    }

    /** Whether it is there only to saturate the server. */
    private boolean isExtra() {
        return number > spec.count;
    }

    void run() throws Exception {
        group.withCaller(number, dice, caller -> {
            if (spec.role == ClientGroup.Role.BACKGROUND) rest(spec.restMs);
            while (awaitTurn(caller)) {
                caller.dropClosedConnection();
                if (isHeld())
                    runner.sleep(isExtra() || runner.lean.limitsLoad() ? HELD_POLL.multipliedBy(10) : HELD_POLL);
                else if (overlapping.isPresent()) rest(overlapping.get().take(restMs()));
                else rest(take(caller));
            }
        });
    }

    /** Returns false if the client has taken its last turn. */
    private boolean awaitTurn(Caller<C> caller) {
        runner.lean.awaitTurn(group, caller.node(), isExtra(), dice);
        return !runner.isStopped() && !(isExtra() && load() == LoadShape.LIGHT);
    }

    private LoadShape load() {
        return spec.hasEnough.getAsBoolean() ? LoadShape.LIGHT : runner.load();
    }

    private boolean isHeld() {
        return runner.control.isSilent()
                || switch (spec.role) {
                    case WRITER, BACKGROUND -> runner.control.isIdle();
                    case READER -> isExtra() && runner.control.isIdle();
                    case CONSUMER -> runner.holdsConsumers();
                };
    }

    /** Returns the mean rest before the next turn. */
    private int take(Caller<C> caller) throws Exception {
        if (caller.takeTurn()) {
            backoffMs = FIRST_BACKOFF_MS;
            return restMs();
        }
        if (spec.roams) caller.moveTo(spec.nodes.get((spec.nodes.indexOf(caller.node()) + 1) % spec.nodes.size()));
        // many clients that dial at once would keep a recovering node down
        backoffMs = isExtra() ? MAX_BACKOFF_MS : Math.min(MAX_BACKOFF_MS, 2 * backoffMs);
        return Math.max(backoffMs, restMs());
    }

    private int restMs() {
        LoadShape load = runner.lean.limitsLoad() ? LoadShape.LIGHT : load();
        if (runner.control.awaitsSlowStart()) return Math.max(spec.restMs, SLOW_START_REST_MS);
        return switch (spec.role) {
            case WRITER -> load == LoadShape.LIGHT ? spec.restMs : 0;
            case READER -> load == LoadShape.HOT_KEY || isExtra() ? 0 : spec.restMs;
            case CONSUMER -> load == LoadShape.SLOW_CONSUMERS ? STALL_MS : load == LoadShape.LIGHT ? spec.restMs : 0;
            case BACKGROUND -> spec.restMs;
        };
    }

    private void rest(int meanMs) {
        runner.sleep(Duration.ofNanos(meanMs == 0 ? 0 : dice.random().nextLong(2_000_000L * meanMs)));
    }
}
