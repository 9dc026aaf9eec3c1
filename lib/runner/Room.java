package runner;

import static kit.Header.ALONE;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import kit.Header;
import kit.os.OperatingSystem;

/**
 * What cases that run at the same time share: lanes and memory. A case that needs more than there is runs alone.
 * Further lanes are for cases that mostly wait, and for any while the processors have time to spare
 * and the running cases are not expected to need it.
 * Guarded by its {@link Run}.
 */
final class Room {
    /** For each lane. A worker computes for three seconds until it is as quick as the others, and slows them down by it: 22 quick cases took 20 s so, and 17 s without. */
    private static final long LEFT_FOR_ANOTHER_MS = 10_000;
    /** The share of each core that cases may fill. The rest is for bursts, such as the start of a cluster. */
    private static final double USABLE_SHARE = 0.9;

    private final int lanes;
    private final int further;
    private final long memoryMib;
    private final IdleCpu spare;
    private final ToDoubleFunction<Header> cores;
    private final List<Header> running = new ArrayList<>();
    private int lanesTaken;
    private int waiting;
    private long memoryTakenMib;

    Room(int lanes, int further, long memoryMib, IdleCpu spare, ToDoubleFunction<Header> cores) {
        this.lanes = lanes;
        this.further = further;
        this.memoryMib = memoryMib;
        this.spare = spare;
        this.cores = cores;
    }

    /** As much memory as the system can give now. */
    static Room of(int lanes, int further, CpuDemand demand) {
        return new Room(lanes, further, OperatingSystem.here().availableMib(), IdleCpu.ofThisMachine(), demand::cores);
    }

    /** Whether another worker pays, with so much left to do if cases ran one after the other. */
    boolean isWorthAnother(long leftMs) { return leftMs >= LEFT_FOR_ANOTHER_MS * (busy() + 1); }

    boolean fits(Header h) {
        if (lanesTaken == 0) return true;
        if (lanesTaken + lanesOf(h) > lanes + further || memoryTakenMib + h.memoryMib() > memoryMib) return false;
        return (h.weight() == 0 ? waiting < Math.max(lanes, further) : busy() + lanesOf(h) <= lanes)
            || (spare.isThere() && hasCoresFor(h));
    }

    private boolean hasCoresFor(Header h) {
        return running.stream().mapToDouble(cores).sum() + cores.applyAsDouble(h) <= USABLE_SHARE * lanes;
    }

    void take(Header h) {
        running.add(h);
        lanesTaken += lanesOf(h);
        memoryTakenMib += h.memoryMib();
        if (h.weight() == 0) waiting++;
        if (lanesTaken > lanes) spare.taken();
    }

    void give(Header h) {
        if (h.weight() == 0) waiting--;
        running.remove(h);
        lanesTaken -= lanesOf(h);
        memoryTakenMib -= h.memoryMib();
    }

    private int busy() { return lanesTaken - waiting; }

    private int lanesOf(Header h) { return Math.clamp(h.weight(), 1, lanes) + (h.weight() == ALONE ? further : 0); }
}
