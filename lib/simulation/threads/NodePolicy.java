package simulation.threads;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import simulation.kernel.Clock;
import simulation.kernel.SimThread;
import simulation.kernel.ThreadPolicy;

/** The faults that are active on the threads of one node. */
final class NodePolicy implements ThreadPolicy {
    private static final long GIVE_WAY_NANOS = Duration.ofMillis(50).toNanos();

    private final Clock clock;
    private final List<Interference> active = new ArrayList<>();
    /** The number of calls that each thread had made at its latest spin. */
    private final Map<SimThread, Long> spinners = new HashMap<>();

    NodePolicy(Clock clock) {
        this.clock = clock;
    }

    /** Each spin costs seconds of real time, so a node that has spun gets no further fault. */
    void add(Interference fault) {
        if (spinners.isEmpty()) active.add(fault);
        else fault.end();
    }

    void end(Interference fault) {
        active.remove(fault);
        fault.end();
    }

    void enteredInJvm(SimThread thread, String function) {
        EntryLoop.noteReport(thread, clock);
        for (Interference fault : active)
            if (fault instanceof EntryPreemptions preemptions) preemptions.enteredInJvm(thread, function);
    }

    @Override
    public SimThread choose(SimThread drawn, List<SimThread> ready) {
        SimThread chosen = drawn;
        for (int i = 0; i < active.size() && chosen.isReady(); i++)
            chosen = active.get(i).choose(chosen, ready);
        return chosen;
    }

    /** A held thread may own a spin lock. If the spinner does not get on after the release, the run ends as usual. */
    @Override
    public boolean relievesSpin(SimThread thread) throws IOException {
        if (Objects.equals(spinners.put(thread, thread.calls()), thread.calls())) return false;
        List.copyOf(active).forEach(this::end);
        Holds.suspend(thread.tracee(), clock, GIVE_WAY_NANOS);
        thread.tracee().interruptSpin();
        return true;
    }
}
