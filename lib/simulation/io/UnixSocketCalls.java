package simulation.io;

import simulation.kernel.Call;
import simulation.kernel.CallHandler;
import simulation.kernel.Errno;
import simulation.kernel.Kernel;
import simulation.kernel.Sys;

/** The calls on sockets that stay in Linux. */
final class UnixSocketCalls {
    private static final int MSG_PEEK = 0x2;
    private static final int MSG_WAITALL = 0x100;
    private static final int MSG_WAITFORONE = 0x10000;
    private static final int SO_RCVTIMEO = 20;
    private static final int SO_SNDTIMEO = 21;
    private static final int SO_TIMESTAMP = 29;
    private static final int SO_TIMESTAMPNS = 35;

    private final KernelFiles files;
    private final KernelTransfers transfers;
    private final UnixAddresses addresses;

    @FunctionalInterface
    private interface SocketHandler {
        void handle(Call call, KernelFile socket);
    }

    UnixSocketCalls(KernelFiles files, KernelTransfers transfers) {
        this.files = files;
        this.transfers = transfers;
        addresses = new UnixAddresses(files);
    }

    void install(Kernel kernel) {
        kernel.handle(onSocket((call, _) -> addresses.bind(call)), Sys.BIND);
        kernel.handle(onSocket((call, _) -> call.afterwards(files::changed)), Sys.LISTEN, Sys.SHUTDOWN);
        kernel.handle(onSocket(this::connect), Sys.CONNECT);
        kernel.handle(onSocket(this::accept), Sys.ACCEPT, Sys.ACCEPT4);
        kernel.handle(onSocket(this::send), Sys.SENDTO, Sys.SENDMSG, Sys.SENDMMSG);
        kernel.handle(onSocket(this::receive), Sys.RECVFROM, Sys.RECVMSG, Sys.RECVMMSG);
        kernel.handle(onSocket(UnixSocketCalls::setOption), Sys.SETSOCKOPT);
    }

    private static CallHandler onSocket(SocketHandler handler) {
        return call -> {
            if (Descriptors.argument(call, 0) instanceof KernelFile file && file.isSocket()) handler.handle(call, file);
        };
    }

    private void connect(Call call, KernelFile socket) {
        Transfer.Attempt attempt = it -> {
            addresses.requireInside(it, it.argument(1), it.intArgument(2));
            return transfers.withoutBlocking(it, socket);
        };
        transfers.once(socket, true, attempt).wokenBy(files.anyChange()).start(call);
    }

    private void accept(Call call, KernelFile socket) {
        Transfer.Attempt attempt = it -> {
            long result = transfers.withoutBlocking(it, socket);
            boolean isShutDown = result == -Errno.EAGAIN && !socket.isNonBlocking() && socket.has(Events.RDHUP);
            return isShutDown ? -Errno.EINVAL : result;
        };
        transfers.once(socket, false, attempt).start(call);
    }

    private void send(Call call, KernelFile socket) {
        Transfer.Attempt attempt = it -> {
            inspectMessages(it);
            return runWithoutWaiting(it);
        };
        Transfer transfer = call.sys() == Sys.SENDMMSG
                ? transfers.once(socket, true, attempt)
                : transfers.whole(socket, true, buffers(call), attempt);
        transfer.flags(flags(call)).start(call);
    }

    private void inspectMessages(Call call) {
        if (call.sys() == Sys.SENDTO) {
            addresses.requireInside(call, call.argument(4), call.intArgument(5));
            return;
        }
        long count = call.sys() == Sys.SENDMSG ? 1 : Integer.toUnsignedLong(call.intArgument(2));
        for (long i = 0; i < Math.min(count, MemoryBuffers.MAX_VECTOR_LENGTH); i++) {
            var header = new MessageHeader(call.memory(), call.argument(1) + i * MessageHeader.ARRAY_STRIDE);
            addresses.requireInside(call, header.name(), header.nameLength());
            for (int descriptor : header.descriptors()) {
                VirtualFile file = Descriptors.virtual(call.process(), descriptor);
                if (file != null) files.sending(call.thread(), descriptor, file);
            }
        }
    }

    private void receive(Call call, KernelFile socket) {
        int flags = flags(call);
        boolean blocks = !socket.isNonBlocking() && (flags & Flags.MSG_DONTWAIT) == 0;
        boolean isBatch = call.sys() == Sys.RECVMMSG;
        if (isBatch && (call.argument(4) != 0 || (blocks && (flags & MSG_WAITFORONE) == 0))) {
            call.refuse("waiting for several messages on a Unix socket");
            return;
        }
        Transfer.Attempt attempt = it -> {
            long result = runWithoutWaiting(it);
            return blocks ? socket.endIfShutDown(result) : result;
        };
        Transfer transfer = !isBatch && (flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL
                ? transfers.whole(socket, false, buffers(call), attempt)
                : transfers.once(socket, false, attempt);
        transfer.flags(flags).start(call);
    }

    private static void setOption(Call call, KernelFile socket) {
        if (call.intArgument(1) != Flags.SOL_SOCKET) return;
        int option = call.intArgument(2);
        if (option == SO_TIMESTAMP || option == SO_TIMESTAMPNS)
            call.lack("timestamps on a Unix socket", Errno.ENOPROTOOPT);
        if ((option == SO_RCVTIMEO || option == SO_SNDTIMEO) && call.run() == 0)
            socket.setTimeout(option == SO_SNDTIMEO, Timeouts.ofTimeval(call.memory(), call.argument(3)));
    }

    private static long runWithoutWaiting(Call call) {
        return HeldDescriptor.runWith(call, flagsIndex(call), flags(call) | Flags.MSG_DONTWAIT);
    }

    private static MemoryBuffers buffers(Call call) {
        return hasHeader(call)
                ? new MessageHeader(call.memory(), call.argument(1)).memoryBuffers()
                : MemoryBuffers.single(call.memory(), call.argument(1), call.argument(2));
    }

    private static int flags(Call call) {
        return call.intArgument(flagsIndex(call));
    }

    private static int flagsIndex(Call call) {
        return hasHeader(call) ? 2 : 3;
    }

    private static boolean hasHeader(Call call) {
        return call.sys() == Sys.SENDMSG || call.sys() == Sys.RECVMSG;
    }
}
