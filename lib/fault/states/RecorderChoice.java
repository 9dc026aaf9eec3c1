package fault.states;

import cluster.DiskBackend;
import cluster.LossyDisks;
import crash.record.Recorder;
import disk.Rules;
import java.util.Optional;
import kit.Case;
import kit.Skipped;
import kit.simulated.Simulator;

/** Gives the trials of one search the recorder, until an obstacle shows that they need lossy disks. */
public final class RecorderChoice {
    private final Case c;
    private volatile Optional<String> obstacle;
    private volatile Optional<RecordedDisk> disk = Optional.empty();

    public RecorderChoice(Case c) {
        this.c = c;
        boolean local = c.options().on().isEmpty() && c.options().at().isEmpty();
        obstacle = local ? Recorder.unavailable() : Optional.of("it is no local process");
    }

    public boolean records() {
        return obstacle.isEmpty();
    }

    /** Selects the disks for a trial, until the result is closed. Skips the case if neither kind is possible. */
    public AutoCloseable select(Rules rules) {
        disk = Optional.empty();
        if (!records()) {
            LossyDisks.unavailable(c).ifPresent(reason -> {
                throw new Skipped(explanation() + "; " + reason);
            });
            String disks = Simulator.isInside() ? "simulated disks" : "lossy disks";
            c.note(explanation() + "; each crash point needs a run on " + disks);
            return () -> {};
        }
        return c.context().bind(DiskBackend.Factory.class, folders -> {
            if (folders.size() > 1 || disk.isPresent()) throw giveUp("it has several nodes");
            disk = Optional.of(new RecordedDisk(folders.iterator().next(), rules, this::giveUp));
            return disk.get();
        });
    }

    /** The disk of the current trial, if that is recorded. */
    public Optional<RecordedDisk> disk() {
        return disk;
    }

    /** As {@link #disk}, if its node can be restarted on earlier states. Otherwise a note says why not. */
    public Optional<RecordedDisk> diskForRollback() {
        Optional<String> reason = disk.flatMap(RecordedDisk::obstacleToRollback);
        reason.ifPresent(it -> c.note("each crash point needs a run of the server, since " + it));
        return disk.filter(_ -> reason.isEmpty());
    }

    /** Lets all further trials use lossy disks. Returns the exception that ends the current one. */
    public synchronized Skipped giveUp(String reason) {
        if (records()) obstacle = Optional.of(reason);
        return new Skipped(explanation());
    }

    private String explanation() {
        return "the server cannot be recorded: " + obstacle.orElseThrow();
    }
}
