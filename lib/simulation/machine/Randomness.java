package simulation.machine;

import java.util.Set;
import java.util.UUID;
import simulation.io.Buffers;
import simulation.io.Events;
import simulation.io.SavedFile;
import simulation.io.VirtualFile;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.RandomStream;
import simulation.kernel.SimNode;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;

/** The random bytes of the kernel. Each node draws from its own stream. */
final class Randomness {
    static final Set<String> DEVICES = Set.of("/dev/random", "/dev/urandom");

    private static final int O_RDWR = 2;
    private static final int AT_RANDOM = 25;
    private static final int AT_RANDOM_BYTES = 16;
    private static final int CHUNK_BYTES = 1 << 16;
    /** GRND_NONBLOCK, GRND_RANDOM and GRND_INSECURE, of which the last two exclude each other. */
    private static final int LARGEST_FLAGS = 5;

    private static final long UUID_VERSION_BITS = 0xf000;
    private static final long UUID_VERSION = 0x4000;

    private Randomness() {}

    static void install(Kernel kernel) {
        kernel.handle(Sys.GETRANDOM, call -> {
            if (Integer.compareUnsigned(call.intArgument(2), LARGEST_FLAGS) > 0) call.fail(Errno.EINVAL);
            else call.answer(fill(call.node(), Buffers.of(call.memory(), call.argument(0), call.argument(1))));
        });
        kernel.add(new Lifecycle() {
            @Override
            public void programLoaded(SimThread thread) {
                fill(
                        thread.node(),
                        Buffers.of(thread.memory(), thread.process().auxiliary(AT_RANDOM), AT_RANDOM_BYTES));
            }
        });
    }

    static RandomStream of(SimNode node) {
        return node.random("random bytes");
    }

    static UUID uuid(RandomStream random) {
        long high = (random.nextLong() & ~UUID_VERSION_BITS) | UUID_VERSION;
        return new UUID(high, (random.nextLong() >>> 2) | Long.MIN_VALUE);
    }

    static VirtualFile device() {
        return new Device();
    }

    private static int fill(SimNode node, Buffers into) {
        int length = into.remaining();
        while (into.remaining() > 0) {
            byte[] bytes = new byte[Math.min(into.remaining(), CHUNK_BYTES)];
            of(node).nextBytes(bytes);
            into.put(bytes);
        }
        return length;
    }

    private static final class Device extends VirtualFile {
        @Override
        public String name() {
            return "a random device";
        }

        @Override
        public int readiness(SimThread asker) {
            return Events.READABLE | Events.WRITABLE;
        }

        @Override
        public long read(Call call, Buffers into) {
            return fill(call.node(), into);
        }

        @Override
        public long write(Call call, Buffers from) {
            int length = from.remaining();
            from.skip(length);
            return length;
        }

        @Override
        protected SavedFile save() {
            return thread -> thread.emulate(Sys.OPEN, thread.push("/dev/urandom"), O_RDWR);
        }

        @Override
        public boolean acceptsOffset() {
            return true;
        }
    }
}
