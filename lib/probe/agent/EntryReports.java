package probe.agent;

import java.io.File;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Tells the simulator of the entries of functions, so that it can preempt the thread. */
final class EntryReports {
    /** The gap between two reports grows by one after so many calls, which keeps a frequent function cheap. */
    private static final int CALLS_PER_STEP = 16;
    /** The keys are the ids of their first functions. */
    private static final TreeMap<Integer, byte[]> EVENTS_OF_CLASSES = new TreeMap<>();

    private static final Map<Integer, EntryReports> OF_FUNCTIONS = new HashMap<>();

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
        EntryReports reports = OF_FUNCTIONS.get(function);
        if (reports == null || reports.generation != generation) {
            reports = new EntryReports(function, generation);
            OF_FUNCTIONS.put(function, reports);
        }
        if (reports.calls++ < reports.nextReport) return null;
        reports.nextReport = reports.calls + reports.calls / CALLS_PER_STEP;
        return reports.path;
    }
}
