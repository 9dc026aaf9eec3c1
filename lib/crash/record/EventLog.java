package crash.record;

import disk.Content;
import disk.Disk;
import disk.FileOp;
import disk.Image;
import disk.Inode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The events of a running recording, within its limits. */
final class EventLog implements OperationLog {
    private static final int MIB = 1 << 20;
    private static final int MAX_MERGED_BYTES = 16 * MIB;

    private final List<Event> events = new ArrayList<>();
    private final Limits limits;
    private final Consumer<Event.Call> observer;
    private Disk disk;
    private long writtenBytes;
    private boolean continues;
    private Supplier<List<String>> callers = List::of;
    private Optional<Zeros> zeros = Optional.empty();
    private final SequencedMap<Integer, RunningSync> syncsByThread = new LinkedHashMap<>();
    private LongFunction<Optional<Inode.Stamp>> stamps = _ -> Optional.empty();

    record Limits(int events, long writtenBytes) {}

    /** Appends of zeros that directly follow a recorded one. They become one event. */
    private record Zeros(long inode, long start, long end) {}

    /** A sync call that has not returned, with its operations. */
    record RunningSync(String name, List<FileOp> ops, List<String> callers) {}

    EventLog(Disk initial, Limits limits, Consumer<Event.Call> observer) {
        disk = initial;
        this.limits = limits;
        this.observer = observer;
    }

    /** The function gives the stamp of an inode's real file. */
    void stampBy(LongFunction<Optional<Inode.Stamp>> given) {
        stamps = given;
    }

    /**
     * A sync covers only earlier changes, and promises nothing before it returns. So its event comes at its return, or
     * before another thread's next change, but after any output or mark in between.
     */
    void beginSync(int thread, RunningSync sync) {
        flushZeros();
        syncsByThread.put(thread, sync);
    }

    void endSync(int thread, boolean hasSucceeded) {
        RunningSync sync = syncsByThread.remove(thread);
        if (sync == null || !hasSucceeded) return;
        boolean joined = false;
        for (FileOp op : sync.ops) {
            apply(sync.name, op instanceof FileOp.OnInode it ? pathOf(it.inode()) : "", op, joined, sync.callers);
            joined = true;
        }
    }

    private void endRunningSyncs() {
        while (!syncsByThread.isEmpty()) endSync(syncsByThread.firstEntry().getKey(), true);
    }

    @Override
    public Image names() {
        return disk.visible();
    }

    @Override
    public Content content(long inode) {
        flushZeros();
        return disk.visible().content(inode);
    }

    @Override
    public int position() {
        flushZeros();
        return events.size() - 1;
    }

    @Override
    public void beginCall(Supplier<List<String>> callersOfCall) {
        continues = false;
        callers = callersOfCall;
    }

    @Override
    public void add(String name, String path, FileOp op) {
        flushZeros();
        endRunningSyncs();
        List<String> known = callers.get();
        callers = () -> known;
        apply(name, path, op, continues, known);
        continues = true;
    }

    private void apply(String name, String path, FileOp op, boolean joined, List<String> known) {
        int bytes = switch (op) {
            case FileOp.Write write -> write.bytes().length;
            case FileOp.Import imported -> imported.bytes().length;
            default -> 0;
        };
        requireRoom(bytes);
        writtenBytes += bytes;
        disk = disk.apply(op);
        disk = disk.stamped(stamps); // the function needs the new names
        var call = new Event.Call(name, path, op, joined, known, disk);
        append(call);
        observer.accept(call);
    }

    @Override
    public void appendZeros(FileOp.Write write) {
        endRunningSyncs();
        long end = write.offset() + write.bytes().length;
        Optional<Zeros> run = zeros.filter(it ->
                it.inode() == write.inode() && it.end() == write.offset() && end - it.start() <= MAX_MERGED_BYTES);
        if (run.isEmpty()) add("write", write);
        zeros = Optional.of(new Zeros(write.inode(), run.map(Zeros::start).orElse(end), end));
    }

    @Override
    public boolean isMergingZeros() {
        return zeros.isPresent();
    }

    private void flushZeros() {
        if (zeros.isEmpty()) return;
        Zeros run = zeros.get();
        zeros = Optional.empty();
        if (run.start() == run.end()) return;
        var write = new FileOp.Write(run.inode(), run.start(), new byte[(int) (run.end() - run.start())]);
        apply("write", pathOf(run.inode()), write, false, ((Event.Call) events.getLast()).callers());
    }

    @Override
    public int nextPosition() {
        return events.size();
    }

    void mark(String activity, boolean acknowledges) {
        flushZeros();
        append(new Event.Mark(activity, acknowledges, disk));
    }

    @Override
    public void output(long printedBytes) {
        flushZeros();
        append(new Event.Output(printedBytes, disk));
    }

    @Override
    public void joinFrom(int position) {
        replaceFrom(position + 1, it -> new Event.Call(it.name(), it.path(), it.op(), true, it.callers(), it.disk()));
    }

    @Override
    public void collapseFrom(int position) {
        replaceFrom(position, it -> new Event.Call(it.name(), it.path(), it.op(), it.continues(), it.callers(), disk));
    }

    private void replaceFrom(int position, UnaryOperator<Event.Call> change) {
        for (int i = position; i < events.size(); i++)
            if (events.get(i) instanceof Event.Call call) events.set(i, change.apply(call));
    }

    @Override
    public void requireRoom(long bytes) {
        if (writtenBytes + bytes > limits.writtenBytes())
            throw overLimit("writes more than " + limits.writtenBytes() / MIB + " MiB");
    }

    private void append(Event event) {
        if (events.size() >= limits.events()) throw overLimit("has more than " + limits.events() + " events");
        events.add(event);
    }

    private static RecordingFailure overLimit(String excess) {
        return new RecordingFailure(
                RecordingFailure.Reason.LIMIT,
                "the run " + excess + ", the limit of a recording; use a smaller workload");
    }

    Recording toRecording() {
        flushZeros();
        return new Recording(List.copyOf(events));
    }
}
