package simulation.machine;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import com.google.common.primitives.UnsignedLongs;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import simulation.kernel.Native;
import simulation.kernel.Structs;
import simulation.kernel.Sys;
import trace.RemoteCalls;

/** The rlimits inside a sandbox. They are lower only if this JVM's hard limits are, which is unusual. */
enum ResourceLimit {
    CPU(0),
    FSIZE(1),
    DATA(2),
    STACK(3, 8 << 20, ResourceLimit.UNLIMITED),
    CORE(4, 0, 0),
    RSS(5),
    NPROC(6, 7000, 7000),
    NOFILE(7, 16384, 16384),
    MEMLOCK(8, 64 << 10, 64 << 10),
    AS(9),
    LOCKS(10),
    SIGPENDING(11, 7000, 7000),
    MSGQUEUE(12, 819200, 819200),
    NICE(13, 0, 0),
    RTPRIO(14, 0, 0),
    RTTIME(15, 200_000, 200_000);

    private static final long UNLIMITED = -1;

    private final int resource;
    private final long soft;
    private final long hard;

    ResourceLimit(int resource) {
        this(resource, UNLIMITED, UNLIMITED);
    }

    ResourceLimit(int resource, long soft, long hard) {
        this.resource = resource;
        this.hard = UnsignedLongs.min(hard, outerHardLimit(resource));
        this.soft = UnsignedLongs.min(soft, this.hard);
    }

    private static long outerHardLimit(int resource) {
        try (var arena = Arena.ofConfined()) {
            MemorySegment limits = arena.allocate(JAVA_LONG, 2);
            Native.call(Sys.GETRLIMIT, resource, limits.address());
            return limits.getAtIndex(JAVA_LONG, 1);
        }
    }

    void applyTo(RemoteCalls process) throws IOException {
        process.require("set RLIMIT_" + name(), Sys.SETRLIMIT.number(), resource, Structs.ofLongs(soft, hard));
    }

    String describe() {
        return hard == UNLIMITED ? "unlimited" : String.valueOf(hard);
    }
}
