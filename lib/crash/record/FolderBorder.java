package crash.record;

import java.util.Optional;
import java.util.function.IntSupplier;
import trace.FileStatus;
import trace.NativeFiles;
import trace.ThreadFiles.Location;

/**
 * Gives a rename or link across the border of a copy the result that it would have in the original. Linux refuses both
 * between two mounts, and a program such as mv then copies the file, which is not atomic.
 */
record FolderBorder(FolderCopy folder, DisposableFiles disposable) {
    private static final int EXDEV = 18;

    /** A directory entry, with its path in the mounts of this JVM. */
    private record Entry(String path, long device, boolean isInside) {}

    /** The work that replaces the call, if that would have the wrong result. It returns 0 or an errno. */
    Optional<IntSupplier> substitute(FileCall call) {
        if (call.type().family != FileSyscall.Family.NAME
                || call.type().operands.size() < 2) return Optional.empty();
        Location source = call.locate(call.source());
        if (NameCalls.followsSource(call)
                && NativeFiles.linkTarget(source.path()).isPresent()) return Optional.empty();
        Optional<Entry> from = entry(source);
        Optional<Entry> to = entry(call.locate(call.target()));
        if (from.isEmpty() || to.isEmpty() || from.get().isInside == to.get().isInside) return Optional.empty();
        return crossing(call, from.get(), to.get());
    }

    private Optional<IntSupplier> crossing(FileCall call, Entry from, Entry to) {
        Entry outside = from.isInside ? to : from;
        Entry inside = from.isInside ? from : to;
        boolean exchanges = NameCalls.exchanges(call);
        if (from.isInside || exchanges) disposable.addTree(inside.path);
        if (folder.overlapsOriginal(outside.path) || folder.isBesideCopy(outside.path)) return Optional.empty();
        boolean links = NameCalls.links(call);
        if (!links && (to.isInside || exchanges) && disposable.mustKeep(outside.path))
            throw RecordingFailure.unsupported("it moves " + outside.path + " into the folder, where that would be"
                    + " deleted with the copy; choose a folder that contains both");
        if (outside.device != folder.originalDevice()) return Optional.of(() -> EXDEV);
        if (links) return Optional.of(() -> NativeFiles.link(from.path, to.path));
        if (from.device != to.device)
            throw RecordingFailure.unsupported("it renames between the folder and " + outside.path
                    + ", but the copy is on another file system; choose a folder that contains both");
        int flags = call.type() == FileSyscall.RENAMEAT2 ? call.syscall().intArgument(NameCalls.FLAGS_ARGUMENT) : 0;
        return Optional.of(() -> NativeFiles.rename(from.path, to.path, flags));
    }

    /** Empty if this JVM has no path to the same directory. */
    private Optional<Entry> entry(Location location) {
        if (location.name().equals(".") || location.name().equals("..")) return Optional.empty();
        Optional<FileStatus.Id> id = NativeFiles.status(location.directory()).map(FileStatus::id);
        if (id.isEmpty()) return Optional.empty();
        return NativeFiles.realPath(location.directory())
                .map(folder::inCopy)
                .filter(path -> NativeFiles.status(path).map(FileStatus::id).equals(id))
                .map(path -> new Entry(
                        FolderCopy.withSlash(path) + location.name(), id.get().device(), folder.isInCopy(path)));
    }
}
