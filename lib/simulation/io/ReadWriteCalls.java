package simulation.io;

import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.Kernel;
import simulation.kernel.Sys;

/** The families of read and write. */
final class ReadWriteCalls {
    private static final int OFFSET_ARGUMENT = 3;
    private static final int FLAGS_ARGUMENT = 5;
    private static final int RWF_NOWAIT = 8;

    private final KernelFiles files;
    private final KernelTransfers transfers;
    private final RenameCookies cookies = new RenameCookies();

    ReadWriteCalls(KernelFiles files, KernelTransfers transfers) {
        this.files = files;
        this.transfers = transfers;
    }

    void install(Kernel kernel) {
        kernel.handle(call -> transfer(call, false), Sys.READ, Sys.READV, Sys.PREAD64, Sys.PREADV, Sys.PREADV2);
        kernel.handle(call -> transfer(call, true), Sys.WRITE, Sys.WRITEV, Sys.PWRITE64, Sys.PWRITEV, Sys.PWRITEV2);
    }

    private void transfer(Call call, boolean writes) {
        if (hasOffset(call)) {
            transferAtOffset(call, writes);
            return;
        }
        OpenFile file = Descriptors.argument(call, 0);
        if (file instanceof VirtualFile virtual) {
            transferVirtual(call, virtual, writes);
        } else if (file instanceof KernelFile inKernel) {
            if (inKernel.kind() == KernelFile.Kind.NOTIFIER && !writes)
                call.onResult(length -> cookies.renumber(() -> buffers(call), length));
            if (file.isNonBlocking() || hasNoWait(call)) call.afterwards(files::changed);
            else transfers.readOrWrite(call, inKernel, writes, buffers(call));
        }
    }

    /** The files of Linux that can block all refuse an offset. */
    private static void transferAtOffset(Call call, boolean writes) {
        VirtualFile file = Descriptors.virtual(call.process(), call.intArgument(0));
        if (file == null) return;
        if (call.argument(OFFSET_ARGUMENT) < 0) call.fail(Errno.EINVAL);
        else if (file.acceptsOffset()) transferVirtual(call, file, writes);
        else call.fail(Errno.ESPIPE);
    }

    private static void transferVirtual(Call call, VirtualFile file, boolean writes) {
        Buffers buffers = buffers(call);
        if (buffers.remaining() == 0 && isVector(call)) {
            call.answer(0);
            return;
        }
        Transfer transfer = writes
                ? Transfer.writing(file, it -> file.write(it, buffers)).untilDone(buffers)
                : Transfer.reading(file, it -> file.read(it, buffers));
        transfer.flags(hasNoWait(call) ? Flags.MSG_DONTWAIT : 0).start(call);
    }

    private static MemoryBuffers buffers(Call call) {
        return isVector(call)
                ? MemoryBuffers.scattered(call.memory(), call.argument(1), call.intArgument(2))
                : MemoryBuffers.single(call.memory(), call.argument(1), call.argument(2));
    }

    private static boolean isVector(Call call) {
        return switch (call.sys()) {
            case READ, WRITE, PREAD64, PWRITE64 -> false;
            default -> true;
        };
    }

    private static boolean hasOffset(Call call) {
        return switch (call.sys()) {
            case READ, WRITE, READV, WRITEV -> false;
            case PREADV2, PWRITEV2 -> call.argument(OFFSET_ARGUMENT) != FileCopies.CURRENT_POSITION;
            default -> true;
        };
    }

    private static boolean hasNoWait(Call call) {
        boolean hasFlags = call.sys() == Sys.PREADV2 || call.sys() == Sys.PWRITEV2;
        return hasFlags && (call.argument(FLAGS_ARGUMENT) & RWF_NOWAIT) != 0;
    }
}
