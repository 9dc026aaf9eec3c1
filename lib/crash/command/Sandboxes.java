package crash.command;

import crash.record.FileWatch;
import disk.Image;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import kit.Case;
import kit.Leftovers;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.os.BindMount;

/** A sandbox for each job. Without a mount there is only one, since a program may store the copy's path in its data. */
final class Sandboxes implements AutoCloseable {
    /** The value {@code no} turns mounts off. */
    static final String MOUNT_VARIABLE = "CASEBOOK_BIND_MOUNT";

    private final Path scratch = Lifeline.get().newFolder("casebook-crash-");
    private final BlockingQueue<Sandbox> idle = new LinkedBlockingQueue<>();
    private final FileWatch bootIdWatch = FileWatch.ofBootId();
    private final Links links;
    private final Surroundings surroundings;
    private final boolean mounts;
    private final int count;

    Sandboxes(Case c, Settings settings, Links links) {
        SourceFolder folder = settings.folder;
        this.links = links;
        surroundings = new Surroundings(settings, scratch, links);
        Unchecked.run(() -> Files.createDirectory(surroundings.temporaryFolder()));
        Optional<String> noMount = c.options()
                .environment(MOUNT_VARIABLE)
                .filter("no"::equals)
                .map(value -> MOUNT_VARIABLE + "=" + value)
                .or(new BindMount(scratch, folder.path())::unavailable);
        noMount.ifPresent(reason -> c.note("the copy cannot be mounted over the folder (" + reason + "), so its path"
                + " replaces the folder's in arguments and variables, and one check runs at a time"));
        mounts = noMount.isEmpty();
        count = mounts ? settings.jobs : 1;
        for (int i = 0; i < count; i++)
            idle.add(new Sandbox(folder, scratch.resolve("job-" + i), mounts, surroundings, bootIdWatch));
    }

    boolean mounts() {
        return mounts;
    }

    /** Whether the command, a recorded recovery or one of the first checks has asked for it. */
    boolean readsBootId() {
        return bootIdWatch.wasUsed();
    }

    int count() {
        return count;
    }

    Links links() {
        return links;
    }

    Surroundings surroundings() {
        return surroundings;
    }

    /** The first files, made fit for these sandboxes. */
    Image initialImage() {
        return mounts ? links.image() : links.relocatable(links.image());
    }

    <T> T use(Function<Sandbox, T> work) {
        Sandbox sandbox = Unchecked.get(idle::take);
        try {
            return work.apply(sandbox);
        } finally {
            idle.add(sandbox);
        }
    }

    @Override
    public void close() {
        if (Leftovers.deleteTree(scratch)) Lifeline.get().deleted(scratch);
    }
}
