package probe.agent;

import java.io.File;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** Tells the simulator of the entries of functions, so that it can preempt the thread. */
final class EntryReports {
    /** The gap between two reports grows by one after so many calls, which keeps a frequent function cheap. */
    private static final int CALLS_PER_STEP = 16;
    /** A thread that spins through a function must keep reporting, so that the simulator lets time pass. */
    private static final int MAX_GAP = 16_384;
    /** The keys are the ids of their first functions. */
    private static final TreeMap<Integer, byte[]> EVENTS_OF_CLASSES = new TreeMap<>();

    /** The reports by function id. A map would box the id, and the garbage collector's calls would hide a spin. */
    private static EntryReports[] ofFunctions = new EntryReports[0];

    private final File path;
    private final int generation;
    private long calls;
    private long nextReport;

    private EntryReports(int function, int generation) {
        Map.Entry<Integer, byte[]> owner = EVENTS_OF_CLASSES.floorEntry(function);
        String name = InstrumentedClass.functions(owner.getValue()).get(function - owner.getKey());
        path = new File(SharedFiles.ENTRY_FOLDER + name);
        this.generation = generation;
    }

    static synchronized void addClass(int firstId, byte[] events) {
        EVENTS_OF_CLASSES.put(firstId, events);
    }

    static void entered(int function, int generation) {
        File due = count(function, generation);
        if (due == null) return;
        try {
            due.mkdir();
        } catch (SecurityException e) {
            // the thread is not preempted
        }
    }

    /** Returns null if this call is not reported. */
    private static synchronized File count(int function, int generation) {
        if (function >= ofFunctions.length) ofFunctions = Arrays.copyOf(ofFunctions, 2 * function + 1);
        EntryReports reports = ofFunctions[function];
        if (reports == null || reports.generation != generation) {
            reports = new EntryReports(function, generation);
            ofFunctions[function] = reports;
        }
        if (reports.calls++ < reports.nextReport) return null;
        reports.nextReport = reports.calls + Math.min(reports.calls / CALLS_PER_STEP, MAX_GAP);
        return reports.path;
    }
}
