package runner;

import static kit.Header.ALONE;

import kit.Header;
import kit.os.OperatingSystem;

/**
 * What cases that run at the same time share: lanes and memory. A case that needs more than there is runs alone.
 * Further lanes are for cases that mostly wait, and for any while the processors have time to spare.
 * Guarded by its {@link Run}.
 */
final class Room {
    /** For each lane. A worker computes for three seconds until it is as quick as the others, and slows them down by it: 22 quick cases took 20 s so, and 17 s without. */
    private static final long LEFT_FOR_ANOTHER_MS = 10_000;
    private final int lanes;
    private final int further;
    private final long memoryMib;
    private final IdleCpu spare;
    private int lanesTaken;
    private int waiting;
    private long memoryTakenMib;

    Room(int lanes, int further, long memoryMib, IdleCpu spare) {
        this.lanes = lanes;
        this.further = further;
        this.memoryMib = memoryMib;
        this.spare = spare;
    }

    /** As much memory as the system can give now. */
    static Room of(int lanes, int further) { return new Room(lanes, further, OperatingSystem.here().availableMib(), IdleCpu.ofThisMachine()); }

    /** Whether another worker pays, with so much left to do if cases ran one after the other. */
    boolean isWorthAnother(long leftMs) { return leftMs >= LEFT_FOR_ANOTHER_MS * (busy() + 1); }

    boolean fits(Header h) {
        if (lanesTaken == 0) return true;
        if (lanesTaken + lanesOf(h) > lanes + further || memoryTakenMib + h.memoryMib() > memoryMib) return false;
        return (h.weight() == 0 ? waiting < Math.max(lanes, further) : busy() + lanesOf(h) <= lanes) || spare.isThere();
    }

    void take(Header h) {
        lanesTaken += lanesOf(h);
        memoryTakenMib += h.memoryMib();
        if (h.weight() == 0) waiting++;
        if (lanesTaken > lanes) spare.taken();
    }

    void give(Header h) {
        if (h.weight() == 0) waiting--;
        lanesTaken -= lanesOf(h);
        memoryTakenMib -= h.memoryMib();
    }

    private int busy() { return lanesTaken - waiting; }

    private int lanesOf(Header h) { return Math.clamp(h.weight(), 1, lanes) + (h.weight() == ALONE ? further : 0); }
}
