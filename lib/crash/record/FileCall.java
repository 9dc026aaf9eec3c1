package crash.record;

import java.nio.ByteBuffer;
import java.util.Optional;
import kit.Unchecked;
import trace.FileStatus;
import trace.NativeFile;
import trace.NativeFiles;
import trace.Syscall;
import trace.ThreadFiles;
import trace.ThreadFiles.Location;
import trace.Tracee;
import trace.Tracer;

/** A system call on files that a thread is about to make. */
record FileCall(FileSyscall type, Syscall syscall, Optional<NativeFile> borrowedTarget) {
    FileCall(FileSyscall type, Syscall syscall) {
        this(type, syscall, Optional.empty());
    }

    Tracee thread() {
        return syscall.thread();
    }

    ThreadFiles files() {
        return thread().files();
    }

    long argument(int index) {
        return syscall.argument(index);
    }

    boolean hasFlag(int index, int flag) {
        return (argument(index) & flag) != 0;
    }

    /** Empty for a bad address, for which the call will fail. */
    Optional<ByteBuffer> read(long address, int length) {
        return Unchecked.orElse(
                Optional.empty(), () -> Optional.of(thread().program().memory().read(address, length)));
    }

    Operand source() {
        return type.operands.getFirst();
    }

    Operand target() {
        return type.operands.getLast();
    }

    int descriptor() {
        return target().descriptorIn(syscall);
    }

    /** Empty if the target is not open. */
    Optional<ThreadFiles.Description> describeTarget() {
        return borrowedTarget.isPresent() ? borrowedTarget.map(NativeFile::describe) : files().describe(descriptor());
    }

    /** The directory entry that an operand names. */
    Location locate(Operand operand) {
        requireAccess();
        return files().locate(operand.descriptorIn(syscall), operand.pathIn(syscall), false);
    }

    /** The path by which this JVM reaches the file of an operand, after symbolic links. */
    String resolve(Operand operand) {
        int descriptor = operand.descriptorIn(syscall);
        String path = operand.pathIn(syscall);
        return path.isEmpty()
                ? files().pathOf(descriptor)
                : files().locate(descriptor, path, true).path();
    }

    Optional<FileStatus> status(Operand operand) {
        Optional<FileStatus> status = NativeFiles.status(resolve(operand));
        if (status.isEmpty()) requireAccess();
        return status;
    }

    boolean isAccessible() {
        return files().isAccessible() && thread().program().isAccessible();
    }

    /** Otherwise a sync could go unnoticed, which the comparison with the real folder would not show. */
    void requireAccess() {
        if (!isAccessible() && thread().isStopped())
            throw new RecordingFailure(
                    RecordingFailure.Reason.UNAVAILABLE,
                    "a process has changed its user or forbidden tracing, so following it needs CAP_SYS_PTRACE; "
                            + Tracer.CAPABILITY_REMEDY);
    }
}
