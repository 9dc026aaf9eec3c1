package simulation.events;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.simulated.NodeEvent;
import org.apache.commons.lang3.StringUtils;
import simulation.kernel.ControlService;
import simulation.kernel.Kernel;
import simulation.kernel.SimNode;
import simulation.kernel.SimThread;
import simulation.kernel.Timer;

/**
 * The control service {@code events}. One trigger is armed at a time, and holds the node at which it fires.
 *
 * <pre>
 * arm EVENT PLACE COUNT NANOS NODE...   NANOS is the time for which the caller means to wait
 * await                                 returns when the trigger has fired or is disarmed
 * disarm                                "EVENT PLACE COUNT NODE PEER" if it has fired; the peer may be empty
 * release                               lets the node go on, as a new trigger does
 * load-counts LINES, take-counts        see {@link Rarity}
 * </pre>
 */
public final class Triggers implements ControlService {
    /** A fault takes much less, unless it waits for the node itself, as a graceful stop does. */
    private static final long MAX_HOLD_NANOS = Duration.ofMillis(50).toNanos();

    private final Kernel kernel;
    private final Places places = new Places();
    private final Rarity rarity = new Rarity();
    private final List<SimThread> waiters = new ArrayList<>();
    /** Null unless a trigger waits for its event. */
    private ArmedTrigger armed;

    private Optional<HeldNode> held = Optional.empty();
    private Timer endOfHold;
    private String fired = "";

    private Triggers(Kernel kernel) {
        this.kernel = kernel;
    }

    public static void install(Kernel kernel) {
        var triggers = new Triggers(kernel);
        new EventCalls(triggers).install(kernel);
        kernel.provide(Triggers.class, triggers);
        kernel.serve("events", triggers);
    }

    /** The thread that has fired the trigger, while its node is held. */
    public Optional<SimThread> threadAtEvent() {
        return held.map(node -> node.atEvent).filter(thread -> !thread.hasEnded());
    }

    @Override
    public String answer(SimThread caller, String verb, String arguments) {
        switch (verb) {
            case "arm" -> arm(new ArmedTrigger(kernel, rarity, arguments));
            case "await" -> await(caller);
            case "release" -> release();
            case "load-counts" -> rarity.load(arguments);
            case "take-counts" -> {
                return rarity.takeAdded();
            }
            case "disarm" -> {
                disarm();
                return fired;
            }
            default -> throw new IllegalArgumentException("events have no verb '" + verb + "'");
        }
        return "";
    }

    private void arm(ArmedTrigger trigger) {
        release();
        armed = trigger;
        fired = "";
    }

    private void await(SimThread caller) {
        if (armed == null) return;
        caller.hold();
        waiters.add(caller);
    }

    private void disarm() {
        armed = null;
        waiters.forEach(SimThread::release);
        waiters.clear();
    }

    private void release() {
        if (held.isEmpty()) return;
        endOfHold.cancel();
        held.orElseThrow().release(kernel);
        held = Optional.empty();
    }

    boolean watches(SimNode node) {
        return armed != null && armed.nodes.contains(node);
    }

    boolean awaits(SimNode node, NodeEvent event) {
        return watches(node) && armed.event.includes(event);
    }

    void see(Sighting seen) {
        Places.Place place = places.of(seen);
        if (!armed.firesAt(place)) return;
        fired = StringUtils.joinWith(
                " ",
                seen.event(),
                place,
                armed.sightingsAt(place),
                seen.thread().node(),
                seen.peer());
        held = Optional.of(new HeldNode(seen.thread()));
        endOfHold = kernel.clock().after(MAX_HOLD_NANOS, this::release);
        disarm();
    }
}
