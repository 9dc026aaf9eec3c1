package fault;

import cluster.LossyDisk;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Each fsync on the disk of a node takes so much longer. Witnesses: how long one of our own took, before and after. */
public record SlowDisk(LossyDisk disk, Duration longer) implements DiskFault {
    @Override
    public Impact watch() {
        long before = disk.activity().fsyncs();
        return () -> disk.activity().fsyncs() > before
                ? Optional.empty()
                : Optional.of("it called no fsync meanwhile. " + DiskFile.REMEDY + " with fsync turned on");
    }

    @Override
    public Witness inject() {
        disk.slow(longer.toMillis());
        if (!disk.all().seeAllProcesses()) return onTracedDisk();
        return new Witness(awaitFsync("an fsync is slow", ms -> ms >= longer.toMillis()), () -> {
            disk.slow(0);
            return awaitFsync("an fsync is fast again", ms -> ms < longer.toMillis());
        });
    }

    private String awaitFsync(String what, Predicate<Long> proof) {
        return "an fsync took " + Witness.of(what, DiskFile.LIMIT, this::tookMs, proof) + " ms";
    }

    /** Such a disk does not see our own fsync. Its witness is the number of the server's that it has delayed. */
    private Witness onTracedDisk() {
        long before = disk.activity().fsyncs();
        return new Witness("the disk delays each fsync by " + longer.toMillis() + " ms", () -> {
            disk.slow(0);
            return disk.activity().fsyncs() - before + " fsyncs were delayed";
        });
    }

    private long tookMs() {
        long from = System.nanoTime();
        DiskFile.triedIn(disk.folder(), 0);
        return Duration.ofNanos(System.nanoTime() - from).toMillis();
    }
}
