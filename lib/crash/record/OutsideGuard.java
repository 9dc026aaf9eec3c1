package crash.record;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import trace.FileStatus;
import trace.NativeFiles;

/** Makes the files outside a copy read-only for one start, as far as its {@link Confinement} says. */
final class OutsideGuard {
    private static final int EACCES = 13;
    private static final int EXDEV = 18;
    private static final int EROFS = 30;

    private final FolderCopy folder;
    private final Confinement confinement;
    /** Databases open a file for writing even if they only read or lock it, so only the writes are refused. */
    private final Map<FileStatus.Id, String> openReadOnlyFiles = new HashMap<>();

    OutsideGuard(FolderCopy folder, Confinement confinement) {
        this.folder = folder;
        this.confinement = confinement;
    }

    /** The errno with which the call must fail. Throws if the program's work would then be incomplete. */
    OptionalInt check(FileCall call) {
        if (!openReadOnlyFiles.isEmpty()) checkOpenFiles(call);
        if (call.type().family == FileSyscall.Family.OPEN && OpenCalls.isUnnamed(call)) return OptionalInt.empty();
        for (String path : ChangedPaths.of(call).filter(this::isOutside).toList()) {
            OptionalInt refusal = check(call, path, NativeFiles.linkStatus(path));
            if (refusal.isPresent()) return refusal;
        }
        return OptionalInt.empty();
    }

    /** A pipe or a socket has no absolute path. */
    private boolean isOutside(String path) {
        return path.startsWith("/") && folder.isOutside(path);
    }

    private OptionalInt check(FileCall call, String path, Optional<FileStatus> file) {
        boolean opens = call.type().family == FileSyscall.Family.OPEN;
        if (file.isPresent() && confinement.disposable().contains(file.get())) return OptionalInt.empty();
        if (opens && file.filter(FileStatus::isCharacterDevice).isPresent()) return OptionalInt.empty();
        if (opens && file.filter(FileStatus::isFifo).isPresent()) {
            if (confinement.admits(path)) return OptionalInt.empty();
            throw new Trespass(Trespass.Kind.DAEMON, path);
        }
        Confinement.Access access = confinement.access(Path.of(path));
        if (permits(access, file) || isInOwnFolder(path, access)) return OptionalInt.empty();
        if (access == Confinement.Access.OPTIONAL) return OptionalInt.of(EROFS);
        // as between two file systems, where programs copy the file
        if (NameCalls.links(call) && file.isPresent()) return OptionalInt.of(EXDEV);
        if (opens && file.isPresent() && OpenCalls.mayOnlyRead(call)) {
            openReadOnlyFiles.put(file.get().id(), path);
            return OptionalInt.empty();
        }
        if (file.isEmpty() && !Files.isWritable(Path.of(path).getParent())) return OptionalInt.of(EACCES);
        throw new Trespass(Trespass.Kind.FILE, path);
    }

    private static boolean permits(Confinement.Access access, Optional<FileStatus> file) {
        return switch (access) {
            case FREE -> true;
            case NEW_FILES -> file.isEmpty();
            case ALL_FILES -> file.filter(FileStatus::isDirectory).isEmpty();
            case OPTIONAL, READ_ONLY -> false;
        };
    }

    /** A file that was moved there from the copy is not known to be the program's. */
    private boolean isInOwnFolder(String path, Confinement.Access access) {
        return access == Confinement.Access.NEW_FILES
                && NativeFiles.status(Path.of(path).resolveSibling(".").toString())
                        .filter(confinement.disposable()::contains)
                        .isPresent();
    }

    private void checkOpenFiles(FileCall call) {
        Stream<String> changed = switch (call.type()) {
            case IO_SUBMIT -> openReadOnlyFiles.values().stream();
            case MMAP -> call.hasFlag(3, MapCalls.MAP_SHARED) ? mappedTarget(call) : Stream.empty();
            case IOCTL -> ExtentCalls.clones(call) ? openTarget(call) : Stream.empty();
            case FTRUNCATE, FALLOCATE -> openTarget(call);
            default -> call.type().family == FileSyscall.Family.WRITE ? openTarget(call) : Stream.empty();
        };
        Optional<String> path = changed.findFirst();
        if (path.isPresent()) throw new Trespass(Trespass.Kind.FILE, path.get());
    }

    private Stream<String> mappedTarget(FileCall call) {
        return call.describeTarget().filter(OpenCalls::isWritable).stream().flatMap(_ -> openTarget(call));
    }

    private Stream<String> openTarget(FileCall call) {
        return call.status(call.target()).map(file -> openReadOnlyFiles.get(file.id())).stream();
    }
}
