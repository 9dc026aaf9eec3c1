package fault;

import cluster.LossyDisk;
import cluster.Node;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import kit.NoWitness;

/**
 * The machine of a node loses power: its process is gone, and so is what it had written and not fsynced. Witnesses: its pid is gone, and a file
 * on its disk that nobody fsynced, too; once it is started again, it has another pid and answers.
 *
 * @param answers whether the node answers a request; asked after a start
 */
public record PowerLoss(Node node, LossyDisk disk, BooleanSupplier answers) implements NodeEnd {
    /** A server that never calls fsync here may keep only a log on this disk, and its data elsewhere. */
    @Override
    public Impact watch() {
        LossyDisk.Activity activity = disk.activity();
        if (activity.fsyncs() > 0) return Impact.CERTAIN;
        List<Path> open = node.filesOpenForWriting();
        boolean sharesStorage = disk.all().all().stream()
                .anyMatch(other -> !other.equals(disk) && open.stream().anyMatch(other::holds));
        if (sharesStorage) return Impact.CERTAIN; // a standby on the files of another node has none of its own
        Optional<String> missed = open.stream()
                .filter(this::isElsewhere)
                .findFirst()
                .map(file -> "it called no fsync on its disk, and writes to " + file)
                .or(() -> Optional.of("it wrote nothing to its disk")
                        .filter(_ -> activity.writes() == 0 && !node.machine().hasShownBootId()));
        return () -> missed.map(reason -> reason + ". " + DiskFile.REMEDY);
    }

    /** A JVM keeps its statistics in hsperfdata. */
    private boolean isElsewhere(Path file) {
        return !disk.holds(file) && !file.toString().contains("/hsperfdata_") && Files.isRegularFile(file);
    }

    @Override
    public Witness inject() {
        long pid = node.pid();
        node.powerOff();
        if (!disk.all().seeAllProcesses()) return onTracedDisk(pid);
        if (disk.isDark()) return atItsMoment(pid);
        node.killAndRelease(disk::abortFsyncs);
        Path unsynced = disk.folder().resolve("not-fsynced");
        DiskFile.write(unsynced, "gone after a power loss".getBytes(StandardCharsets.UTF_8));
        if (!Files.exists(unsynced)) throw new NoWitness(disk + " takes no file");
        String lost = disk.losePower();
        if (Files.exists(unsynced)) throw new NoWitness(disk + " still has a file that was never fsynced");
        Witness ended = ProcessState.ended(node, pid, answers);
        return new Witness(ended.effect() + "; its disk " + lost, ended.undoing());
    }

    /** The disk's witness is its model of the traced calls, which has to match the folder. */
    private Witness onTracedDisk(long pid) {
        node.kill();
        Witness ended = ProcessState.ended(node, pid, answers);
        return new Witness(ended.effect() + "; its disk " + disk.losePower(), ended.undoing());
    }

    /** The waiting calls fail when the disk returns. No thread may see that, and SIGSTOP would not stop all in time. */
    private Witness atItsMoment(long pid) {
        var lost = new AtomicReference<String>();
        node.killAndRelease(() -> lost.set(disk.losePower()));
        Witness ended = ProcessState.ended(node, pid, answers);
        return new Witness(ended.effect() + "; its disk had gone at its moment, and " + lost.get(), ended.undoing());
    }
}
