package cluster;

import crash.live.TracedDisks;
import crash.record.RecordingFailure;
import java.nio.file.Path;
import java.util.Collection;
import kit.Case;
import kit.Inconclusive;
import kit.Unchecked;
import kit.verdict.KitFailure;

/** The default lossy disks. The nodes run traced on plain folders. */
final class TracedBackend implements DiskBackend {
    private static final String ON_FUSE = "add --fuse";

    private final Case c;
    private final TracedDisks disks;

    TracedBackend(Case c, Collection<Path> folders) {
        this.c = c;
        DiskMode mode = DiskMode.selected(c);
        disks = Unchecked.get("cannot read the folders of the nodes", () -> new TracedDisks(folders));
        if (mode != DiskMode.DEFAULT) folders.forEach(folder -> ask(mode + " " + folder.getFileName()));
    }

    @Override
    public String ask(String command) {
        String[] words = command.split(" ", 3);
        return disks.command(words[0], words[1], words.length > 2 ? words[2] : "")
                .orElseThrow(this::failure);
    }

    private RuntimeException failure() {
        requireWorking();
        if (disks.failure().isEmpty()) return new Inconclusive("the disk is closed");
        RecordingFailure failure = disks.failure().get();
        return failure.reason() == RecordingFailure.Reason.UNAVAILABLE
                ? new DisksRefused("no disk faults for this server: " + failure.getMessage() + ", or " + ON_FUSE)
                : new Inconclusive("this server's disk faults need FUSE: " + failure.getMessage() + "; " + ON_FUSE);
    }

    @Override
    public boolean seesAllProcesses() {
        return false;
    }

    @Override
    public void beforeStart(Node node, LossyDisk disk) {
        node.traceBy(() -> disks.newListeners(disk.name()));
    }

    @Override
    public void requireWorking() {
        disks.failure()
                .filter(failure -> failure.reason() == RecordingFailure.Reason.INTERNAL)
                .ifPresent(failure -> {
                    throw new KitFailure("lossy disk", failure.getCause());
                });
    }

    @Override
    public void close() {
        disks.close();
        if (disks.hasRefusedAsynchronousIo() && !c.hasServed())
            c.note("the server asked for asynchronous I/O, which a traced disk refuses; if it needs that, " + ON_FUSE);
    }
}
