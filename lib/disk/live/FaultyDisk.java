package disk.live;

import disk.Extents;
import disk.FileOp;
import disk.Image;
import disk.LiveDisk;
import disk.Name;
import disk.Rules;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * A running disk with its faults, timers and counters. Its owner passes it each file operation, and makes the calls
 * wait as its {@link LiveFaults} demand. Paths begin with a slash. It is not thread-safe.
 */
public final class FaultyDisk {
    private static final int MAX_DESCRIBED_FILES = 12;

    private final LiveFaults faults = new LiveFaults();
    private final IoErrors errors = new IoErrors();
    private final Medium medium;
    private final Space space;
    private final Flusher flusher;
    private final Contents contents;
    private long begunSyncs;
    private long syncs;

    public FaultyDisk(Medium medium, LongSupplier nanoTime) {
        this.medium = medium;
        space = new Space(medium.visible());
        flusher = new Flusher(medium, nanoTime);
        contents = new Contents(medium, space, flusher);
    }

    public LiveFaults faults() {
        return faults;
    }

    public Space space() {
        return space;
    }

    /** Returns the answer, in one line. */
    public String command(String verb, long value) throws IOException {
        runTimers();
        return switch (verb) {
            case "lose" -> losePower();
            case "tear" -> tear(value) + " bytes";
            case "sync" -> syncAll();
            case "errors" -> String.valueOf(errors.delivered());
            case "moments" -> faults.moments().toString();
            case "point" -> faults.moments().reached();
            case "dark" -> String.valueOf(faults.isDark());
            case "activity" -> contents.writes() + " " + begunSyncs + " " + space.shortages();
            case "status" -> "not fsynced: " + unsynced() + "; fsyncs: " + syncs;
            default -> configure(verb, value);
        };
    }

    private String configure(String verb, long value) throws IOException {
        switch (verb) {
            case "strict" -> medium.model().setRules(Rules.OWN_SYNC);
            case "ext4" -> medium.model().setRules(Rules.EXT4);
            case "stall" -> faults.stall(value != 0);
            case "slow" -> faults.slow(value);
            case "abort-fsyncs" -> faults.abortFsyncs();
            case "fail-write" -> errors.arm("write");
            case "fail-fsync" -> errors.arm("fsync");
            case "fail-nothing" -> errors.disarm();
            case "full" -> space.limit(value);
            case "roomy" -> space.removeLimit();
            case "drop-cache" -> medium.dropCache();
            case "syncfs" -> {
                if (!isLosingPower()) contents.syncAll();
            }
            default -> throw new UnknownCommand(verb);
        }
        return "done";
    }

    private String unsynced() {
        return flusher.bytes() + " bytes of " + flusher.files().size() + " files, "
                + medium.model().unsyncedMetadata() + " changes of names and modes";
    }

    private String syncAll() throws IOException {
        String answer = "kept " + unsynced();
        contents.syncAll();
        return answer;
    }

    private String losePower() throws IOException {
        String answer = "lost " + unsynced() + ": " + describeLosses();
        Image seen = medium.visible();
        Image left = medium.model().durable();
        flusher.clear();
        errors.disarm();
        medium.losePower();
        space.recount(seen, left, medium.visible());
        faults.restorePower();
        return answer;
    }

    /** Keeps everything, and follows the action, which gives the medium a new model. */
    public void reload(LiveFaults.Action replaceModel) throws IOException {
        contents.syncAll();
        Image before = medium.visible();
        replaceModel.run();
        space.recount(before, before, medium.visible());
    }

    private String describeLosses() throws IOException {
        Map<String, String> phrases = medium.describeLosses();
        phrases.keySet().removeIf(Probes::includes);
        if (phrases.isEmpty()) return "no file changed, unless it was memory-mapped";
        String first = phrases.values().stream().limit(MAX_DESCRIBED_FILES).collect(Collectors.joining("; "));
        int more = phrases.size() - MAX_DESCRIBED_FILES;
        return first.replaceAll("\\R", "?") + (more > 0 ? "; " + more + " more files" : "");
    }

    /** Keeps the first so many percent of each file's changed sectors. Returns their bytes. */
    private long tear(long percent) throws IOException {
        // new blocks and sizes need a commit, which keeps all earlier metadata, too
        if (medium.model().rules().hasJournal()) medium.syncFolder(Image.ROOT);
        long written = 0;
        for (long file : flusher.files())
            if (medium.model().durable().pathOf(file).isPresent()) written += medium.tear(file, percent);
        return written;
    }

    /** Above this amount, unsynced data is written back, as by Linux's {@code vm.dirty_bytes}. */
    public void limitDirtyBytes(long bytes) {
        flusher.limit(bytes);
    }

    /** Does what the timers would have done since the last call. It must precede each call. */
    public void runTimers() throws IOException {
        flusher.runTimers(faults.isStalled() || isLosingPower());
    }

    private boolean isLosingPower() {
        return faults.isDark() || medium.visible().inodeAt(Probes.POWER).isPresent();
    }

    /** Whether the current write is to fail with EIO. The next one then succeeds. */
    public boolean failsWrite() {
        return errors.strikes("write");
    }

    /** Throws {@link Refused} if a write is to fail. */
    public void admitWrite(long file, long offset, long length) {
        if (failsWrite()) throw new Refused(Refused.IO);
        requireSpace(file, offset, length);
    }

    /** Throws {@link Refused} if the range does not fit. */
    public void requireSpace(long file, long offset, long length) {
        contents.requireSpace(file, offset, length);
    }

    /** Applies an operation that is no crash point. */
    public void apply(FileOp op) throws IOException {
        contents.apply(op);
        if (op instanceof FileOp.Write && !isLosingPower()) flusher.enforceLimit();
    }

    /** A truncation that shortens its file is a crash point. */
    public void truncate(String path, FileOp.Truncate op) throws IOException {
        if (op.size() >= contents.size(op.inode())) apply(op);
        else faults.at("truncate", path, () -> apply(op), () -> medium.change(it -> it.keepTruncation(op.inode())));
    }

    /** Makes a deletion, rename or exchange, which is a crash point. */
    public void changeNames(String kind, String path, LiveFaults.Action change, Name... changed) throws IOException {
        faults.at(kind, path, change, () -> keep(changed));
    }

    /** Makes entries durable. The changes of a folder reach a disk in their order. */
    public void keep(Name... changed) throws IOException {
        for (Name name : changed) medium.syncFolder(name.folder());
    }

    /** The inode has lost its last name. */
    public void deleted(long inode) {
        contents.deleted(inode);
    }

    public void beginSync(String path) {
        if (!path.equals("/" + Probes.FAULT.text())) begunSyncs++;
    }

    /** Follows the wait of a sync. Throws {@link Refused} if it is to fail. */
    public void admitSync(long inode) throws IOException {
        if (!medium.visible().inode(inode).isFile() || !errors.strikes("fsync")) return;
        medium.change(model -> model.failSync(inode));
        flusher.changed(inode, _ -> Extents.NONE);
        throw new Refused(Refused.IO);
    }

    /** Completes the sync of one inode, which is a crash point. */
    public void finishSync(String path, long inode, Consumer<LiveDisk> sync) throws IOException {
        finishSync(path, () -> {
            medium.change(sync);
            flusher.synced(inode);
        });
    }

    private void finishSync(String path, LiveFaults.Action sync) throws IOException {
        syncs++;
        faults.at("fsync", path, sync, () -> {});
    }

    /** Syncs one inode without counting that, and without any fault. */
    public void syncUnnoticed(long inode) throws IOException {
        medium.apply(new FileOp.Sync(inode, false));
        flusher.synced(inode);
    }

    /** Completes a program's sync of the whole disk. */
    public void finishSyncOfAll() throws IOException {
        finishSync("/", contents::syncAll);
    }
}
