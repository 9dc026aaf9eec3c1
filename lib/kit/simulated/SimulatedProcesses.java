package kit.simulated;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Asks the simulator about a process. Each answer would take dozens of system calls otherwise. */
public final class SimulatedProcesses {
    public static final String TEMPORARY_FILES = "temporary-files";

    private SimulatedProcesses() {}

    /** As {@code ProcessTable.state}. */
    public static String state(long pid) {
        return Simulator.ask("process state " + pid);
    }

    /** Whether the node has no other process. This one may have ended. */
    public static boolean isAlone(long pid, String node) {
        return Boolean.parseBoolean(Simulator.ask("process alone " + pid + " " + node));
    }

    public static List<Path> filesOpenForWriting(long pid) {
        return Simulator.ask("process written " + pid).lines().map(Path::of).toList();
    }

    /** The temporary files of a node, below the folder of all nodes. */
    public static Stream<String> temporaryFiles(Path data, String node) {
        return Simulator.ask(TEMPORARY_FILES + " " + node + " " + data).lines();
    }

    /** Sends KILL, STOP or CONT if the process {@link #isAlone}, and returns whether it did. */
    public static boolean signalIfAlone(long pid, String node, String name) {
        return Boolean.parseBoolean(Simulator.ask("process signal " + pid + " " + node + " " + name));
    }
}
