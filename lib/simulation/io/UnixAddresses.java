package simulation.io;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Memory;
import simulation.kernel.Sys;
import trace.ThreadFiles;

/** Keeps Unix sockets inside the simulation. The network namespace does so only for abstract names, not for paths. */
final class UnixAddresses {
    private static final int PATH_OFFSET = 2;
    private static final int MAX_ADDRESS_BYTES = 110;

    private final Set<Inode> createdInside;
    private int automaticNames;

    UnixAddresses(KernelFiles files) {
        createdInside = files.createdInside();
    }

    void bind(Call call) {
        long address = call.argument(1);
        int length = call.intArgument(2);
        if (length == PATH_OFFSET && call.memory().read(address, length).getShort() == Flags.AF_UNIX) {
            bindAutomatically(call);
            return;
        }
        call.onResult(result -> {
            if (result == 0) socketFile(call, address, length).ifPresent(createdInside::add);
        });
    }

    /** Linux would draw a random name. It leaves a socket that has a name as it is. */
    private void bindAutomatically(Call call) {
        long result;
        do {
            byte[] name = "\0%05x".formatted(automaticNames++).getBytes(StandardCharsets.US_ASCII);
            byte[] address = Memory.struct(PATH_OFFSET + name.length)
                    .putShort(Flags.AF_UNIX)
                    .put(name)
                    .array();
            result = call.runAs(Sys.BIND, call.argument(0), call.thread().push(address), address.length);
        } while (result == -Errno.EADDRINUSE);
        if (result == -Errno.EINVAL) call.run();
    }

    /** A socket file from outside appears as one on which nobody listens. */
    void requireInside(Call call, long address, int length) {
        Optional<Inode> file = socketFile(call, address, length);
        if (file.isPresent() && !createdInside.contains(file.get())) throw new ErrnoException(Errno.ECONNREFUSED);
    }

    private static Optional<Inode> socketFile(Call call, long address, int length) {
        if (address == 0 || length <= PATH_OFFSET || length > MAX_ADDRESS_BYTES) return Optional.empty();
        ByteBuffer name = call.memory().read(address, length);
        if (name.getShort() != Flags.AF_UNIX || name.get(PATH_OFFSET) == 0) return Optional.empty();
        byte[] terminated = new byte[name.remaining() + 1];
        name.get(terminated, 0, name.remaining());
        return Inode.at(call, ThreadFiles.WORKING_DIRECTORY, call.thread().push(terminated));
    }
}
