package links.netns;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteOrder;
import java.util.Optional;
import kit.SetupError;

/** Reads and writes the IPv4 frames of one device, by packet(7). It stays open as long as the JVM. */
final class PacketSocket {
    private static final int AF_PACKET = 17;
    private static final int SOCK_RAW = 3;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVBUF = 8;
    private static final int SOL_PACKET = 263;
    /** Frames then carry their checksum and segmentation offload, without which a relayed TCP segment is discarded. */
    private static final int PACKET_VNET_HDR = 15;

    private static final short ETH_P_IP = 0x0800;
    private static final int SOCKADDR_LL_BYTES = 20;
    private static final int MAX_FRAME_BYTES = 70_000;
    private static final int BUFFER_BYTES = 16 << 20;

    private static final MethodHandle SOCKET = libc("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle BIND = libc("bind", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle SETSOCKOPT =
            libc("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle READ = libc("read", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle WRITE = libc("write", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);

    private final Arena arena = Arena.ofAuto();
    private final MemorySegment incoming = arena.allocate(MAX_FRAME_BYTES);
    private final MemorySegment outgoing = arena.allocate(MAX_FRAME_BYTES);
    private final int descriptor;

    PacketSocket(int deviceIndex) {
        descriptor = (int) require("socket", call(SOCKET, AF_PACKET, SOCK_RAW, 0));
        setOption(SOL_PACKET, PACKET_VNET_HDR, 1);
        setOption(SOL_SOCKET, SO_RCVBUF, BUFFER_BYTES);
        MemorySegment address = arena.allocate(SOCKADDR_LL_BYTES, Integer.BYTES);
        address.set(JAVA_SHORT, 0, (short) AF_PACKET);
        address.set(JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN), 2, ETH_P_IP);
        address.set(JAVA_INT, 4, deviceIndex);
        require("bind", call(BIND, descriptor, address, SOCKADDR_LL_BYTES));
    }

    private void setOption(int level, int name, int value) {
        require(
                "setsockopt",
                call(SETSOCKOPT, descriptor, level, name, arena.allocateFrom(JAVA_INT, value), Integer.BYTES));
    }

    /** Waits for the next frame; empty if the call was interrupted. For one thread. */
    Optional<Packet> receive() {
        long length = call(READ, descriptor, incoming, incoming.byteSize());
        return length <= 0
                ? Optional.empty()
                : Optional.of(new Packet(incoming.asSlice(0, length).toArray(JAVA_BYTE)));
    }

    /** A frame that the kernel does not take is lost, as on any network. */
    synchronized void send(Packet packet) {
        outgoing.copyFrom(MemorySegment.ofArray(packet.frame()));
        call(WRITE, descriptor, outgoing, (long) packet.frame().length);
    }

    private static long require(String function, long result) {
        if (result < 0) throw new SetupError("cannot open a packet socket: " + function + " failed");
        return result;
    }

    private static long call(MethodHandle function, Object... arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static MethodHandle libc(String name, MemoryLayout result, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, arguments));
    }
}
