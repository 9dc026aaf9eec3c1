package crash.record;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Unchecked;
import trace.FileStatus;
import trace.NativeFiles;

/** Keeps a program from using the original folder in place of its copy by mistake. It is no sandbox. */
record FolderGuard(FolderCopy folder) {
    /** Throws the reason if a call would change or sync the original, or see there what the copy does not have. */
    void check(FileCall call) {
        if (call.type().family == FileSyscall.Family.SYNC && call.type() != FileSyscall.SYNC)
            forbid("sync", ChangedPaths.file(call, call.target()).filter(folder::isInOriginal));
        forbid("change", changedPaths(call).filter(folder::isInOriginal));
        forbid("read", readPaths(call).filter(folder::isInOriginal).filter(this::differsInCopy));
    }

    private static void forbid(String verb, Stream<String> paths) {
        Optional<String> hit = paths.findFirst();
        if (hit.isEmpty()) return;
        throw new RecordingFailure(
                RecordingFailure.Reason.PROTECTED_FOLDER,
                "the program tried to " + verb + " " + hit.get()
                        + ", which is in the original folder and not in its copy");
    }

    private static Stream<String> readPaths(FileCall call) {
        if (call.type().family == FileSyscall.Family.OPEN) return ChangedPaths.followed(OpenCalls.locate(call));
        if (call.type().family != FileSyscall.Family.STATUS) return Stream.empty();
        String path = call.target().pathIn(call.syscall());
        return path.isEmpty()
                ? Stream.empty()
                : ChangedPaths.followed(call.files().locate(call.descriptor(), path, true));
    }

    /** An unchanged file may be read in either place, as a program's libraries are. */
    private boolean differsInCopy(String path) {
        Optional<FileStatus> original = NativeFiles.status(path);
        Optional<FileStatus> copy = NativeFiles.status(folder.inCopy(path));
        if (original.isPresent() != copy.isPresent()) return true;
        return original.filter(FileStatus::isRegular).isPresent()
                && Unchecked.orElse(true, () -> Files.mismatch(Path.of(path), Path.of(folder.inCopy(path))) >= 0);
    }

    /** The rename of a parent moves the folder. Writes need no check, since no file there can be opened for them. */
    private Stream<String> changedPaths(FileCall call) {
        boolean moves = call.type().operands.size() > 1;
        return ChangedPaths.of(call)
                .map(path -> moves && folder.overlapsOriginal(path) && !folder.isInOriginal(path)
                        ? folder.original()
                        : path);
    }
}
