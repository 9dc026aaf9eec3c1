package load;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import kit.cli.Ink;
import kit.cli.StatusLine;
import org.HdrHistogram.Histogram;

/** One line on a terminal while a load goes on: how far, how fast, and the latency of the last second. Where there is no terminal, nothing. */
record Progress(String name, Clock clock, List<Tally> tallies) {
    private static final int REDRAW_MS = 500;

    StatusLine shown() {
        var status = new StatusLine(System.out);
        var before = new AtomicLong();
        if (Ink.forStandardOutput().on()) status.begin(REDRAW_MS, () -> {
            long ended = sum(t -> t.ended.get());
            double perSecond = (ended - before.getAndSet(ended)) * 1000.0 / REDRAW_MS;
            return line(clock.nanos() / 1e9, clock.endNanos() / 1e9, ended, perSecond);
        });
        return status;
    }

    /** Takes the latencies since the line before. */
    String line(double seconds, double of, long ended, double perSecond) {
        var recent = new Histogram(Latencies.HIGHEST_NANOS, 2);
        tallies.forEach(t -> recent.add(t.live.getIntervalHistogram()));
        long sent = sum(t -> t.sent.get());
        return String.format(Locale.ROOT, "%s %.0f/%.0f s  %.0f/s  p50 %.2f p99 %.2f max %.2f ms  %d errors, %d under way", name, seconds, of, perSecond,
            recent.getValueAtPercentile(50) / 1e6, recent.getValueAtPercentile(99) / 1e6, recent.getMaxValue() / 1e6, sum(t -> t.errors.get()), sent - ended);
    }

    private long sum(java.util.function.ToLongFunction<Tally> of) { return tallies.stream().mapToLong(of).sum(); }
}
