package simulation.machine;

import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import simulation.kernel.Call;
import simulation.kernel.Kernel;
import simulation.kernel.Native;
import simulation.kernel.SimProcess;
import simulation.kernel.Structs;
import simulation.kernel.Sys;
import simulation.machine.StatBuffer.Time;
import trace.ThreadFiles;

/**
 * Keeps the times of files virtual. Linux gives a changed file the real time, which this replaces in the inode: at once
 * after a write, and otherwise when a program first asks for it. Outer files keep their times, by which Python and
 * build tools find stale caches. Jars and classes do not, so that an equal new build gives an equal run: the JVM hashes
 * the time of a jar. Once a program watches files, only writes replace times, since inotify merges that event with the
 * write's own. The other times are then remembered here.
 */
final class FileTimes {
    private static final long UTIME_NOW = (1L << 30) - 1;
    private static final long UTIME_OMIT = (1L << 30) - 2;
    private static final int TIMESPEC_BYTES = 16;
    /** Linux takes file times from a clock that lags by up to a tick. */
    private static final Duration CLOCK_LAG = Duration.ofSeconds(1);

    private static final Duration LONGEST_TICK = Duration.ofMillis(12);
    private static final Duration LONGEST_RUN = Duration.ofDays(7);

    private final MachineClock clock;
    private final FileNumbers numbers;
    private final Instant start;
    private final Instant earliestReal;
    private final Instant latestReal;
    /** The virtual times that happen to fall into the real period of this run. */
    private final Set<Time> lookingReal = new HashSet<>();

    private final Map<Version, Time> remembered = new HashMap<>();
    private boolean isWatched;

    private final ByteBuffer buffer = Native.buffer(StatBuffer.STAT.length());
    private final long bufferAddress = Native.address(buffer);

    /** A file with the real time of its latest change. */
    private record Version(long device, long inode, Time modified) {}

    FileTimes(MachineClock clock, Sandbox sandbox, FileNumbers numbers) {
        this.clock = clock;
        this.numbers = numbers;
        start = sandbox.startedAt();
        earliestReal = start.minus(CLOCK_LAG);
        latestReal = start.plus(LONGEST_RUN);
    }

    void install(Kernel kernel) {
        kernel.handle(this::write, Sys.WRITE, Sys.WRITEV, Sys.PWRITE64, Sys.PWRITEV, Sys.PWRITEV2, Sys.FTRUNCATE);
        kernel.handle(Sys.INOTIFY_ADD_WATCH, _ -> isWatched = true);
        kernel.handle(this::setTimes, Sys.UTIME, Sys.UTIMES, Sys.FUTIMESAT, Sys.UTIMENSAT);
    }

    private void write(Call call) {
        long now = clock.timeOfDay();
        call.afterwards(() -> stamp(call.process(), call.intArgument(0), now, true));
    }

    /** The open file may just have been created or truncated. */
    void opened(SimProcess process, int descriptor) {
        stamp(process, descriptor, clock.timeOfDay(), false);
    }

    private void stamp(SimProcess process, int descriptor, long nanos, boolean followsWrite) {
        int borrowed = process.borrow(descriptor);
        if (borrowed < 0) return;
        var status = new StatBuffer(StatBuffer.STAT, buffer);
        if (Native.call(Sys.FSTAT, borrowed, bufferAddress) == 0 && status.isRegular() && needsStamp(status)) {
            if (isWatched && !followsWrite) {
                remember(status, Time.ofNanos(nanos));
            } else if (!remembered.containsKey(versionOf(status))) {
                buffer.put(0, change(status, Time.ofNanos(nanos)));
                Native.call(Sys.UTIMENSAT, borrowed, 0, bufferAddress);
            }
        }
        Native.call(Sys.CLOSE, borrowed);
    }

    private static Version versionOf(StatBuffer status) {
        return new Version(status.device(), status.inode(), status.modified());
    }

    /** It waits for the next tick of the real clock, so that a further change gives another version. */
    private Time remember(StatBuffer status, Time now) {
        return remembered.computeIfAbsent(versionOf(status), version -> {
            Time real = version.modified();
            Instant due = Instant.ofEpochSecond(real.seconds(), real.nanos()).plus(LONGEST_TICK);
            Duration rest = Comparators.min(LONGEST_TICK, Duration.between(Instant.now(), due));
            Uninterruptibles.sleepUninterruptibly(rest);
            return now;
        });
    }

    private void setTimes(Call call) {
        call.onResult(result -> {
            if (result < 0) return;
            FileArgument file = FileArgument.of(call);
            long address = call.thread().push(new byte[StatBuffer.STAT.length()]);
            if (file.inject(call, Sys.NEWFSTATAT, address) < 0) return;
            var status = new StatBuffer(StatBuffer.STAT, call.memory().read(address, StatBuffer.STAT.length()));
            if (givesTime(call, 0)) markVirtual(status.accessed());
            if (givesTime(call, 1)) markVirtual(status.modified());
            else makeVirtual(call, file, status);
        });
    }

    /** Whether the call has an explicit value for the time of access (0) or of modification (1). */
    private static boolean givesTime(Call call, long index) {
        long times = call.argument(call.sys() == Sys.UTIME || call.sys() == Sys.UTIMES ? 1 : 2);
        if (times == 0 || call.sys() != Sys.UTIMENSAT) return times != 0;
        long nanos = call.memory().readLong(times + index * TIMESPEC_BYTES + Long.BYTES);
        return nanos != UTIME_NOW && nanos != UTIME_OMIT;
    }

    /** Replaces the times in the status, which must still have its real device. */
    void makeVirtual(Call call, FileArgument file, StatBuffer status) {
        Time modified = modified(call, file, status);
        boolean hasAccessTime = numbers.isStore(status.device()) && !isReal(status.accessed());
        status.setTimes(hasAccessTime ? status.accessed() : modified, modified);
    }

    private Time modified(Call call, FileArgument file, StatBuffer status) {
        if (!hasTime(call, file, status)) return Time.ofNanos(clock.bootTime());
        if (!needsStamp(status)) return status.modified();
        Time now = Time.ofNanos(clock.timeOfDay());
        if (isWatched) return remember(status, now);
        boolean isWritable = file.inject(call, Sys.UTIMENSAT, call.thread().push(change(status, now))) == 0;
        return isWritable ? now : Time.ofNanos(clock.bootTime());
    }

    private boolean hasTime(Call call, FileArgument file, StatBuffer status) {
        if (numbers.isStore(status.device())) return true;
        if (!status.isRegular() || numbers.isProc(status.device())) return false;
        String name = file.name(call);
        return !name.endsWith(".jar") && !name.endsWith(".class");
    }

    private boolean needsStamp(StatBuffer status) {
        Time modified = status.modified();
        return isReal(modified) && (numbers.isStore(status.device()) || !modified.isBefore(start));
    }

    /** The argument of utimensat. Only a new file has a real time of access, since reading does not change it. */
    private byte[] change(StatBuffer status, Time now) {
        markVirtual(now);
        long accessNanos = isReal(status.accessed()) && !isWatched ? now.nanos() : UTIME_OMIT;
        return Structs.ofLongs(now.seconds(), accessNanos, now.seconds(), now.nanos());
    }

    /** Empty if Linux has given this time, and no program has asked for it yet. */
    Optional<Instant> ifVirtual(Instant time) {
        return Optional.of(time).filter(it -> !isReal(new Time(it.getEpochSecond(), it.getNano())));
    }

    /** Gives a restored file its time of modification, also as that of access. */
    void restore(Path file, Instant time) throws IOException {
        markVirtual(new Time(time.getEpochSecond(), time.getNano()));
        byte[] both = Structs.ofLongs(time.getEpochSecond(), time.getNano(), time.getEpochSecond(), time.getNano());
        buffer.put(0, both);
        try (var arena = Arena.ofConfined()) {
            long path = arena.allocateFrom(file.toString()).address();
            if (Native.call(Sys.UTIMENSAT, ThreadFiles.WORKING_DIRECTORY, path, bufferAddress, FileArgument.NO_FOLLOW)
                    < 0) throw new IOException("cannot set the time of " + file.getFileName());
        }
    }

    private void markVirtual(Time time) {
        if (isReal(time)) lookingReal.add(time);
    }

    private boolean isReal(Time time) {
        return !time.isBefore(earliestReal) && time.isBefore(latestReal) && !lookingReal.contains(time);
    }
}
