package probe;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The probe of one node in the simulator. It keeps its events until the {@link SimulatedProbe} asks for them. */
public final class HostedProbe {
    final NativeProbe listener;
    private final Catalog catalog;
    private final Set<String> events = new LinkedHashSet<>();
    private Breakpoint breakpoint = new Breakpoint(1);

    /** The first word of an event. A function or a reason follows. */
    enum Event {
        CALL,
        HIT,
        OBSTACLE
    }

    /** It needs no notes, which repeat obstacles, and no failures, which end the simulation. */
    HostedProbe(Catalog catalog) {
        this.catalog = catalog;
        listener = new NativeProbe(_ -> {}, catalog, _ -> {}, this::noteCall, reason -> add(Event.OBSTACLE, reason));
    }

    private void noteCall(String function) {
        catalog.reached.add(function);
        add(Event.CALL, function);
    }

    private void add(Event event, String text) {
        events.add(event + " " + text);
    }

    /** Replaces the earlier listener. */
    public void reportEntriesTo(EntryListener entries) {
        listener.reportEntriesTo(entries);
    }

    /** The listener calls this when it begins to await a function. */
    public void setTrap(String function) {
        listener.setTrap(function, true);
    }

    void breakAt(int call) {
        breakpoint.release();
        breakpoint = new Breakpoint(call);
    }

    void arm(String function) {
        breakpoint.functions.add(function);
        listener.arm(breakpoint, function);
    }

    void release() {
        breakpoint.release();
        listener.watch(List.of());
    }

    /** One event on each line. */
    String takeEvents() {
        if (!breakpoint.isReleased()) breakpoint.hit().ifPresent(function -> add(Event.HIT, function));
        String text = String.join("\n", events);
        events.clear();
        return text;
    }
}
