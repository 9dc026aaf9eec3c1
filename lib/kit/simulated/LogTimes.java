package kit.simulated;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The times at which a simulated node wrote to its log. The simulator follows a file from the first question on. */
public final class LogTimes {
    private LogTimes() {}

    /** The writes since the last call, in milliseconds since 1970, by the offset at which they began. */
    public static NavigableMap<Long, Long> take(Path log) {
        String writes = Simulator.ask("log take " + log.getFileName());
        Instant now = Instant.now();
        NavigableMap<Long, Long> times = new TreeMap<>();
        writes.lines().map(line -> line.split(" ", 2)).forEach(offsetAndAge -> {
            Instant written = now.minus(Long.parseLong(offsetAndAge[1]), ChronoUnit.MICROS);
            times.put(Long.valueOf(offsetAndAge[0]), written.toEpochMilli());
        });
        return times;
    }

    public static void forget(Path log) {
        Simulator.ask("log forget " + log.getFileName());
    }
}
