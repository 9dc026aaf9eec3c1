package simulation.io;

import java.io.IOException;
import java.util.Optional;
import simulation.kernel.DrivenThread;
import simulation.kernel.NotRestorable;
import simulation.kernel.Sys;
import trace.FileStatus;
import trace.NativeFiles;

/** A file that a restored process opens again by its path. An outer file must still be the same then. */
public record NamedFile(String path, Optional<Version> outer) {
    /** The time is no part of it, since caches touch the files that they use. */
    public record Version(FileStatus.Id id, long size) {}

    /** Whether the name of a descriptor is the path of a file. */
    public static boolean isPath(String name) {
        return name.startsWith("/") && !name.endsWith(" (deleted)");
    }

    public static NamedFile of(String path) {
        if (!isPath(path)) throw new NotRestorable(path + " is open");
        Optional<FileStatus> status = NativeFiles.status(path).filter(FileStatus::isRegular);
        return new NamedFile(path, status.map(it -> new Version(it.id(), it.size())));
    }

    public int open(DrivenThread thread, int flags) throws IOException {
        if (outer.isPresent() && !equals(of(path))) throw new IOException(path + " has changed since the warm-up");
        return (int) thread.run(Sys.OPEN, thread.push(path), flags);
    }
}
