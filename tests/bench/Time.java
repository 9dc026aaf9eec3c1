package bench;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import kit.SetupError;
import kit.TextFile;
import kit.Unchecked;

/**
 * The seconds that a command took, and those that all processors of a Linux machine worked meanwhile. The JVMs that
 * stay are no children of the command, so the whole machine is counted, and has to be idle.
 */
record Time(double seconds, double processors) {
    private static final double TICKS_PER_SECOND = 100;

    /** A command that fails ends the benchmark, as it may look quick. */
    static Time of(ProcessBuilder command) throws IOException, InterruptedException {
        double busy = busySeconds();
        long from = System.nanoTime();
        command.redirectOutput(Redirect.DISCARD).redirectError(Redirect.INHERIT);
        int exitCode = Unchecked.get("--bench", command::start).waitFor();
        if (exitCode != 0)
            throw new SetupError("--bench: " + String.join(" ", command.command()) + " ended with " + exitCode);
        return new Time((System.nanoTime() - from) / 1e9, busySeconds() - busy);
    }

    /** Columns 4 and 5 are idle time. */
    private static double busySeconds() throws IOException {
        String[] ticks = TextFile.of(Path.of("/proc/stat")).split("\\s+", 9);
        return IntStream.of(1, 2, 3, 6, 7)
                        .mapToLong(i -> Long.parseLong(ticks[i]))
                        .sum()
                / TICKS_PER_SECOND;
    }

    Time plus(Time other) {
        return new Time(seconds + other.seconds, processors + other.processors);
    }

    Time over(Time other) {
        return new Time(seconds / other.seconds, processors / other.processors);
    }

    static Time median(List<Time> all) {
        return new Time(median(all, Time::seconds), median(all, Time::processors));
    }

    private static double median(List<Time> all, ToDoubleFunction<Time> part) {
        return all.stream().mapToDouble(part).sorted().toArray()[all.size() / 2];
    }
}
