package crash.live;

import crash.record.Event;
import crash.record.FolderModel;
import crash.record.FollowedFolder;
import crash.record.FollowedFolders;
import crash.record.RecordedStamps;
import disk.Content;
import disk.FileOp;
import disk.Image;
import disk.LiveDisk;
import disk.Name;
import disk.live.FaultyDisk;
import disk.live.Refused;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A lossy disk on a plain folder. A call changes the real folder first, and the model afterwards. If the
 * power is cut before it, the call does not return, and the power loss undoes it.
 */
public final class FollowedDisk implements FolderModel {
    private static final long MAX_DIRTY_BYTES = 256 << 20;
    /** These commands are polled, and need no comparison of mapped files. */
    private static final Set<String> QUERIES = Set.of("dark", "errors", "moments", "point");

    /** The folder as its servers name it. */
    public final Path folder;

    public final FaultyDisk live;
    private final FolderMedium medium;
    private final UnnamedFiles unnamed;
    private final Consumer<String> log;
    private DiskObserver observer = DiskObserver.NONE;
    private Optional<DiskCall> current = Optional.empty();
    /** Counts the changes that take pages from a file. */
    private long shrinks;

    /** A sync in progress, with the content that it is going to make durable. */
    record BegunSync(String path, FileOp op, Content content, long shrinks) {}

    /** This JVM reaches the folder by the outer path. */
    public FollowedDisk(Path folder, Path outer, FollowedFolders folders, LongSupplier now, Consumer<String> log)
            throws IOException {
        this.folder = folder;
        this.log = log;
        medium = new FolderMedium(outer, folders, this);
        live = new FaultyDisk(medium, now);
        live.limitDirtyBytes(MAX_DIRTY_BYTES);
        unnamed = new UnnamedFiles(medium);
        medium.follow();
    }

    public void observeBy(DiskObserver given) {
        observer = given;
    }

    /** After a cut at a crash point, it stays as it was then. */
    public LiveDisk model() {
        return medium.model();
    }

    /** Syncs a file or folder that still exists, as no program has asked. That is no crash point, and cannot fail. */
    public void syncUnnoticed(long inode) throws IOException {
        if (!live.faults().isDark() && visible().has(inode)) live.syncUnnoticed(inode);
    }

    public FollowedFolder followed() {
        return medium.followed();
    }

    /** The stamps that the files had before the latest power loss. */
    public RecordedStamps stamps() {
        return medium.stamps;
    }

    public void stopFollowing() {
        medium.stopFollowing();
    }

    /** Whether its files can change without a call, while a timer is to write such changes back. */
    public boolean needsScans() {
        return medium.model().rules().hasJournal() && followed().hasMappedFiles();
    }

    /** Takes over what untraced processes have changed. If there is any such change, the whole folder becomes durable. */
    void adoptForeignChanges() throws IOException {
        if (medium.followAnew()) return;
        live.reload(medium::reload);
        unnamed.clear();
        shrinks++;
    }

    /** Begins a program's sync of the whole disk. */
    public void beginSyncOfAll() throws IOException {
        followed().refresh();
        apply("sync", "", new FileOp.SyncAll());
    }

    /** Answers a command of {@code cluster.LossyDisk}. */
    public String command(String verb, String argument) throws IOException {
        if (QUERIES.contains(verb)) return live.command(verb, 0);
        medium.followed().refresh();
        if (verb.equals("lose")) observer.beforePowerLoss(this);
        String answer = "done";
        if (verb.equals("cut")) live.faults().moments().want(argument);
        else answer = live.command(verb, argument.isEmpty() ? 0 : Long.parseLong(argument));
        if (verb.equals("lose")) unnamed.clear();
        if (verb.equals("drop-cache")) shrinks++;
        log.accept((verb + " " + folder + " " + argument).strip() + " = " + answer);
        return answer;
    }

    @Override
    public Image visible() {
        return medium.shown().visible();
    }

    @Override
    public void admitWrite(long inode, long offset, long length) {
        if (!live.faults().isDark()) live.admitWrite(inode, offset, length);
    }

    @Override
    public void admitAllocation(long inode, long offset, long length) {
        if (!live.faults().isDark()) live.requireSpace(inode, offset, length);
    }

    @Override
    public void apply(String name, String path, FileOp op) throws IOException {
        if (name.equals(Event.STORE) && op instanceof FileOp.Write it)
            log.accept("store " + folder + "/" + path + " at " + it.offset() + " = " + it.bytes().length);
        // stores and closes are noticed later, and belong to no call
        boolean isLate = name.equals(Event.STORE) || op instanceof FileOp.Close;
        if (!isLate && current.isEmpty()) current = Optional.of(new DiskCall(this));
        if (!(op instanceof FileOp.Close)) live.runTimers();
        if (!live.faults().isDark()) observer.beforeOperation(this, name, path, op);
        if (op instanceof FileOp.Sync || op instanceof FileOp.SyncAll) beginSync("/" + path, op);
        else if (live.faults().isDark()) medium.shown().apply(op);
        else changeUntilCut("/" + path, op);
    }

    /** Ends the operations of a call, and returns that if it has used this disk. */
    public Optional<DiskCall> takeCall() {
        Optional<DiskCall> taken = current;
        current = Optional.empty();
        if (!live.faults().isDark()) unnamed.collect();
        return taken;
    }

    private void changeUntilCut(String path, FileOp op) throws IOException {
        LiveDisk before = medium.model().copy();
        change(path, op);
        if (!live.faults().isDark()) return;
        before.apply(op);
        medium.showAfterCut(before);
    }

    private void change(String path, FileOp op) throws IOException {
        if (op instanceof FileOp.Truncate || op instanceof FileOp.PunchHole || op instanceof FileOp.ZeroRange)
            shrinks++;
        switch (op) {
            case FileOp.Truncate it -> live.truncate(path, it);
            case FileOp.Unlink _ -> live.changeNames("delete", path, () -> deleteTree(path), name(path));
            case FileOp.Rename it ->
                live.changeNames("rename", path, () -> replace(path, op), name(it.from()), name(path));
            case FileOp.Exchange it ->
                live.changeNames("exchange", path, () -> live.apply(op), name(it.from()), name(path));
            case FileOp.Link it -> {
                replace(path, op);
                unnamed.linked(it.inode());
            }
            case FileOp.CreateUnnamed it -> {
                live.apply(op);
                unnamed.created(it.inode());
            }
            default -> live.apply(op);
        }
    }

    private Name name(String path) {
        return visible().nameOf(path);
    }

    /** A folder has entries here only if it was moved off the disk. */
    private void deleteTree(String path) throws IOException {
        for (String entry : visible().find(path).orElseThrow().entries().keySet()) deleteTree(path + "/" + entry);
        replace(path, new FileOp.Unlink(path));
    }

    /** Applies an operation that takes this path from the inode that has it. */
    private void replace(String path, FileOp op) throws IOException {
        Optional<Long> former = visible().inodeAt(path);
        live.apply(op);
        former.filter(inode -> visible().pathOf(inode).isEmpty()).ifPresent(inode -> {
            live.deleted(inode);
            unnamed.deleted(inode);
        });
    }

    private void beginSync(String path, FileOp op) {
        live.beginSync(path);
        Content content = op instanceof FileOp.Sync it ? visible().content(it.inode()) : Content.EMPTY;
        current.orElseThrow().syncs.add(new BegunSync(path, op, content, shrinks));
    }

    /** Throws {@link Refused} if the sync fails. */
    void finish(BegunSync begun) throws IOException {
        live.runTimers();
        if (begun.op() instanceof FileOp.Sync sync) finish(begun, sync);
        else live.finishSyncOfAll();
        unnamed.synced();
        if (live.faults().isDark()) medium.showAfterCut(medium.model().copy());
    }

    private void finish(BegunSync begun, FileOp.Sync sync) throws IOException {
        if (!visible().has(sync.inode())) { // it was deleted meanwhile, and only the commit remains
            medium.syncFolder(Image.ROOT);
            return;
        }
        live.admitSync(sync.inode());
        Content content =
                begun.shrinks() == shrinks ? begun.content() : visible().content(sync.inode());
        live.finishSync(begun.path(), sync.inode(), model -> model.finishSync(sync, content));
    }
}
