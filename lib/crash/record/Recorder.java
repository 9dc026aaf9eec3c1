package crash.record;

import disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import kit.Unchecked;
import trace.FileStatus;
import trace.NativeFiles;
import trace.TraceListener;
import trace.TracedProcess;
import trace.Tracee;

/**
 * Records what traced processes do in one folder. Processes and recordings are independent: a warm process may serve
 * many recordings, and a recording may span several starts. All methods are thread-safe.
 */
public final class Recorder implements AutoCloseable {
    public static final int MAX_EVENTS = 200_000;
    /** The heap holds each byte twice: in its operation, and in the disk's pages. */
    public static final long MAX_WRITTEN_BYTES =
            Math.min(1L << 30, Runtime.getRuntime().maxMemory() / 4);

    final Processes processes = new Processes();
    private final StopPoint stopPoint = new StopPoint(processes);
    final Callers callers = new Callers();
    /** It is fair, so that a busy tracer does not keep a mark waiting. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private volatile EventLog.Limits limits = new EventLog.Limits(MAX_EVENTS, MAX_WRITTEN_BYTES);
    private volatile Optional<FolderCopy> standIn = Optional.empty();
    private volatile Optional<FileStatus.Id> output = Optional.empty();
    volatile RecordedStamps stamps = new RecordedStamps();
    private volatile Duration syncTime = Duration.ZERO;
    private volatile boolean wantsCallers;
    volatile boolean guardsReads = true;
    private volatile CompletableFuture<RecordingFailure> failure = new CompletableFuture<>();
    private Optional<RecordingSession> session = Optional.empty();
    private OutsideFiles outside = new OutsideFiles();

    @FunctionalInterface
    interface Step {
        void take(RecordingSession session) throws IOException;
    }

    /** The reason for which this machine cannot record. */
    public static Optional<String> unavailable() {
        return Availability.obstacle();
    }

    /** Sets the limits of further recordings. */
    public Recorder limits(int events, long writtenBytes) {
        limits = new EventLog.Limits(events, writtenBytes);
        return this;
    }

    /**
     * Whether further calls get their {@link Event.Call#callers}. Java frames take a thread dump for each call, and are
     * known only for this JDK, if it is started while callers are wanted.
     */
    public Recorder callers(boolean wanted) {
        wantsCallers = wanted;
        return this;
    }

    /** Each write to this existing file or terminal outside the folder becomes an {@link Event.Output}. */
    public Recorder output(Path file) {
        FileStatus status = NativeFiles.status(file.toAbsolutePath().toString())
                .orElseThrow(() -> new IllegalArgumentException(file + " does not exist"));
        output = Optional.of(status.id());
        return this;
    }

    /**
     * In further starts, the copy stands in for the original. Unless it is mounted over that, a use of the original is
     * refused and is a {@link #failure}, even while nothing is recorded.
     */
    public Recorder standIn(Path original, Path copy, boolean isMounted) {
        standIn = Optional.of(new FolderCopy(original, copy, isMounted));
        return this;
    }

    /** Records the stamps that this listener shows to the programs. */
    public Recorder stamps(RecordedStamps shown) {
        stamps = shown;
        return this;
    }

    /** Each sync takes at least this time, so that other threads overlap it also where the real disk is fast. */
    public Recorder syncTime(Duration least) {
        syncTime = least;
        return this;
    }

    /** Whether {@link #standIn} also covers reads, as it does by default. That takes a stop at each open and stat. */
    public Recorder guardReads(boolean wanted) {
        guardsReads = wanted;
        return this;
    }

    /** Starts a command, which is traced with all its descendants. Its input must be a pipe. */
    public Process start(ProcessBuilder builder) throws IOException {
        return TracedProcess.start(builder, List.of(newListener()));
    }

    /** The listener for one start that is made elsewhere, such as a node's. */
    public TraceListener newListener() {
        return new RecorderListener(this, standIn, wantsCallers);
    }

    /** The folder must hold the disk's visible image. Traced processes must not be changing it just now. */
    public void begin(Path folder, Disk disk, String activity) {
        locked(() -> {
            discard();
            if (failure.isDone()) failure = new CompletableFuture<>();
            var log = new EventLog(disk, limits, stopPoint::inspect);
            log.mark(activity, false);
            outside = new OutsideFiles();
            session = Optional.of(new RecordingSession(this, folder.toRealPath(), log, outside));
        });
    }

    /** Adds an {@link Event.Mark}, and returns its position. Throws the {@link #failure}, if there is one. */
    public int mark(String activity, boolean acknowledges) {
        return locked(() -> {
            ifRecording(current -> {
                current.catchUp();
                current.events.mark(activity, acknowledges);
            });
            return position();
        });
    }

    /** The position of the latest event. */
    public int position() {
        return locked(() -> current().log.position());
    }

    /** Throws a {@link RecordingFailure} unless the events rebuild the real folder. The processes may live on. */
    public Recording end() {
        return locked(() -> {
            try {
                return current().finish();
            } finally {
                discard();
            }
        });
    }

    /** Drops the current recording, if there is one. */
    public void discard() {
        locked(() -> {
            session.ifPresent(RecordingSession::close);
            session = Optional.empty();
            stopPoint.clear();
        });
    }

    /** Completes as soon as the current recording fails. A dependent action must not wait for a traced process. */
    public CompletableFuture<RecordingFailure> failure() {
        return failure;
    }

    /**
     * Stops all processes for good after the first system call of this recording that has a chosen event, and gives
     * the position. The call never returns to its thread. Later starts run normally.
     */
    public CompletableFuture<Integer> stopAfter(Predicate<Event.Call> chosen) {
        return locked(() -> stopPoint.set(chosen));
    }

    /** The regular files outside the folder that were synced during the latest recording. */
    public Set<String> syncedOutside() {
        return locked(() -> outside.syncedPaths());
    }

    /** Whether any traced process lives, be it a daemon that has left its parent. */
    public boolean hasProcesses() {
        return processes.anyAlive();
    }

    /** Kills all traced processes. It waits for their end, except in an action that depends on the {@link #failure}. */
    public void killProcesses() {
        processes.kill();
        if (!lock.isHeldByCurrentThread()) processes.awaitEnd();
    }

    @Override
    public void close() {
        killProcesses();
        discard();
    }

    /** An exception fails the recording, and the processes run on. */
    void ifRecording(Step step) {
        locked(() -> {
            if (session.isEmpty()) return;
            RecordingSession current = session.get();
            try {
                step.take(current);
                stopPoint.stopIfReached(current.events);
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                fail(e);
            }
        });
    }

    void fail(Throwable cause) {
        locked(() -> {
            discard();
            failure.complete(RecordingFailure.of(cause));
        });
    }

    List<String> callersOf(Tracee thread) {
        return wantsCallers ? callers.of(thread) : List.of();
    }

    Duration syncTime() {
        return syncTime;
    }

    Optional<Long> originalDevice() {
        return standIn.map(FolderCopy::originalDevice);
    }

    boolean isOutput(FileStatus.Id file) {
        return output.filter(file::equals).isPresent();
    }

    private RecordingSession current() {
        if (failure.isDone()) throw failure.join();
        return session.orElseThrow(() -> new IllegalStateException("no recording has begun"));
    }

    private void locked(Unchecked.Action action) {
        locked(() -> {
            action.run();
            return null;
        });
    }

    private <T> T locked(Unchecked.Call<T> call) {
        lock.lock();
        try {
            return Unchecked.orThrow(call, RecordingFailure::of);
        } finally {
            lock.unlock();
        }
    }
}
