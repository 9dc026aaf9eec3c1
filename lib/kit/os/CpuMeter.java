package kit.os;

import java.io.IOException;
import java.util.stream.Stream;
import kit.TextFile;
import kit.Unchecked;
import kit.simulated.Simulator;
import org.apache.commons.lang3.StringUtils;

/** Measures the CPU time of this process and all its descendants, including those that have ended. Needs Linux. */
public final class CpuMeter {
    /** The fields utime, stime, cutime and cstime of a stat file, counted from the one after the name. */
    private static final int FIRST_FIELD = 11;

    private static final int FIELDS = 4;
    private static final int MS_PER_TICK = 10;

    private final long startMs = totalMs();

    /** The time since its creation. */
    public long spentMs() {
        return Math.max(0, totalMs() - startMs);
    }

    private static long totalMs() {
        if (Simulator.isInside()) return 0;
        return ProcessTable.withDescendants(ProcessHandle.current()).stream()
                .mapToLong(process -> Unchecked.orElse(0L, () -> MS_PER_TICK * ticks(process)))
                .sum();
    }

    private static long ticks(ProcessHandle process) throws IOException {
        String stat = TextFile.of(OperatingSystem.here().folder(process.pid()).resolve("stat"));
        return Stream.of(StringUtils.substringAfterLast(stat, ") ").split(" ", -1))
                .skip(FIRST_FIELD)
                .limit(FIELDS)
                .mapToLong(Long::parseLong)
                .sum();
    }
}
