package kit.os;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import kit.Unchecked;

/** What the system tells of processes that need not be children of this one. */
public final class ProcessTable {
    /** The state of a process that is not there, or of which only its exit code is: whoever should collect it may never do so, such as PID 1 of a container. */
    public static final String GONE = OperatingSystem.GONE;

    private ProcessTable() {}

    /** A letter such as S, R or T, which is for stopped; {@link #GONE} for one that has ended, collected or not. */
    public static String state(long pid) {
        try {
            return OperatingSystem.here().state(pid);
        } catch (IOException e) {
            return "unknown: " + e.getMessage();
        }
    }

    public static boolean isGone(ProcessHandle p) {
        return !p.isAlive() || state(p.pid()).equals(GONE);
    }

    /** A process and all that it started and that those started, parents before their children. */
    public static List<ProcessHandle> withDescendants(ProcessHandle p) {
        return Stream.concat(Stream.of(p), OperatingSystem.here().descendants(p))
                .toList();
    }

    /** The CPU time of a process and its descendants, also of those that have ended; 0 where the system does not tell. */
    public static long cpuMs(ProcessHandle p) {
        return withDescendants(p).stream()
                .mapToLong(OperatingSystem.here()::cpuMs)
                .sum();
    }

    /** Live processes that were started with this text in their environment, this one excepted; none where the system does not tell. */
    public static List<ProcessHandle> startedWith(String text) {
        return Unchecked.orElse(List.<Long>of(), () -> OperatingSystem.here().startedWith(text)).stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .filter(p -> !p.equals(ProcessHandle.current()))
                .toList();
    }
}
