package hunt.simulated.editing;

import com.google.common.base.Suppliers;
import com.google.common.collect.Table;
import com.google.common.collect.Tables;
import crash.live.DiskObserver;
import crash.live.FollowedDisk;
import crash.record.Event;
import disk.FileOp;
import disk.Image;
import hunt.runs.RunLog.LostChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import probe.NativeStacks;
import simulation.kernel.Call;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;
import simulation.socket.SocketCalls;
import simulation.storage.Disks;

/**
 * Lists the changes of files that power losses undo, and adds the syncs that a program may lack. An added sync takes
 * no time, so the run is unchanged up to the next power loss. It comes as late as a real one could: just before the
 * node sends a message or changes another file. A power loss before that still undoes the change.
 */
final class UnsyncedChanges implements DiskObserver {
    private static final int MAX_CALLERS = 3;

    private final Kernel kernel;
    private final Function<String, String> nameOfNode;
    private final NativeStacks stacks = NativeStacks.ofSimulation();
    /** The latest changes. A row identifies a file's data or a name, and a column the callers. */
    private final Map<FollowedDisk, Table<String, List<String>, Change>> latest = new LinkedHashMap<>();

    private final List<Change> awaitingSync = new ArrayList<>();
    private final List<LostChange> lost = new ArrayList<>();
    private Set<String> syncedKinds = Set.of();
    private boolean listsLosses;

    /**
     * One operation.
     *
     * @param calls the number of system calls that its thread had made then
     * @param file the inode whose data it changes, or that it gives a name
     * @param toSync the inode whose sync makes it durable: the file for data, and the folder for a name
     */
    private record Change(
            FollowedDisk disk,
            SimThread thread,
            long calls,
            long atNanos,
            String call,
            String path,
            Optional<Long> file,
            long toSync) {
        /** Otherwise the sync may be there already, as the next call of a thread that is held or was killed. */
        boolean couldHaveSynced() {
            return thread.calls() > calls && !thread.process().wasKilled();
        }

        boolean isData() {
            return file.equals(Optional.of(toSync));
        }

        boolean isDurable() {
            Image seen = disk.model().visible();
            Image kept = disk.model().durable();
            if (!isData()) return seen.inodeAt(path).equals(kept.inodeAt(path));
            return seen.pathOf(toSync).isEmpty()
                    || (kept.has(toSync)
                            && kept.content(toSync).hash()
                                    == seen.content(toSync).hash());
        }
    }

    UnsyncedChanges(Kernel kernel, Function<String, String> nameOfNode) {
        this.kernel = kernel;
        this.nameOfNode = nameOfNode;
    }

    /**
     * Starts to follow all disks and to sync the changes of these {@linkplain LostChange#kind kinds}.
     *
     * @param withLosses whether lost changes are listed, whose callers are slow to find
     */
    void begin(List<String> kinds, boolean withLosses) {
        syncedKinds = Set.copyOf(kinds);
        listsLosses = withLosses;
        for (Sys call : List.of(Sys.WRITE, Sys.WRITEV, Sys.SENDTO, Sys.SENDMSG, Sys.SENDMMSG, Sys.SENDFILE))
            kernel.handleFirst(call, this::syncBeforeMessage);
        kernel.get(Disks.class).observeBy(this);
    }

    List<LostChange> lost() {
        return List.copyOf(lost);
    }

    private void syncBeforeMessage(Call call) throws IOException {
        if (awaitingSync.isEmpty() || SocketCalls.socketOf(call) == null) return;
        for (Change change : List.copyOf(awaitingSync)) if (change.thread.node() == call.node()) sync(change);
    }

    private void sync(Change change) throws IOException {
        if (!change.couldHaveSynced()) return;
        awaitingSync.remove(change);
        change.disk.syncUnnoticed(change.toSync);
    }

    @Override
    public void beforeOperation(FollowedDisk disk, String call, String path, FileOp op) throws IOException {
        if (op instanceof FileOp.Close) return;
        // the program's own sync is under way, and a power loss may still interrupt it
        awaitingSync.removeIf(it -> it.disk == disk && covers(op, it.toSync));
        for (Change earlier : List.copyOf(awaitingSync))
            if (earlier.disk == disk && !continues(op, earlier)) sync(earlier);
        if (op instanceof FileOp.Rename rename)
            changesOf(disk).row(ofName(rename.from())).clear();
        if (call.equals(Event.STORE)) return; // it is noticed during a later call, whose callers have not made it
        Optional<SimThread> caller =
                kernel.get(Disks.class).caller().filter(thread -> thread.node() != kernel.defaultNode());
        caller.ifPresent(thread -> changeBy(thread, disk, call, path, op).ifPresent(change -> add(change, thread)));
    }

    private static boolean covers(FileOp op, long inode) {
        return op instanceof FileOp.SyncAll || (op instanceof FileOp.Sync sync && sync.inode() == inode);
    }

    /** The sync of a name comes before its rename, or it would be the sync that the new name lacks. */
    private static boolean continues(FileOp op, Change earlier) {
        if (op instanceof FileOp.Rename && !earlier.isData()) return false;
        return op instanceof FileOp.OnInode it
                && !(op instanceof FileOp.Link)
                && earlier.file.equals(Optional.of(it.inode()));
    }

    private Optional<Change> changeBy(SimThread thread, FollowedDisk disk, String call, String path, FileOp op) {
        Optional<Long> file = op instanceof FileOp.OnInode it ? Optional.of(it.inode()) : Optional.empty();
        Optional<Long> toSync = switch (op) {
            case FileOp.Write _, FileOp.Truncate _, FileOp.Allocate _, FileOp.PunchHole _, FileOp.ZeroRange _ -> file;
            case FileOp.Create _,
                    FileOp.Symlink _,
                    FileOp.Link _,
                    FileOp.Unlink _,
                    FileOp.Rename _,
                    FileOp.Exchange _ -> Optional.of(disk.visible().nameOf(path).folder());
            default -> Optional.empty();
        };
        return toSync.map(inode -> new Change(disk, thread, thread.calls(), kernel.now(), call, path, file, inode));
    }

    private List<String> callersOf(SimThread thread) {
        return stacks.cachedCallers(thread.tracee()).stream().limit(MAX_CALLERS).toList();
    }

    private Table<String, List<String>, Change> changesOf(FollowedDisk disk) {
        return latest.computeIfAbsent(disk, _ -> Tables.newCustomTable(new LinkedHashMap<>(), LinkedHashMap::new));
    }

    private static String ofName(String path) {
        return "name " + path;
    }

    private void add(Change change, SimThread thread) {
        Supplier<List<String>> callers = Suppliers.memoize(() -> callersOf(thread));
        if (listsLosses) {
            Map<List<String>, Change> byCode =
                    changesOf(change.disk).row(change.isData() ? "inode " + change.toSync : ofName(change.path));
            if (change.isDurable()) byCode.clear();
            byCode.remove(callers.get()); // the latest change goes last
            byCode.put(callers.get(), change);
        }
        if (!isToBeSynced(change, callers)) return;
        awaitingSync.removeIf(it -> it.disk == change.disk && it.toSync == change.toSync);
        awaitingSync.add(change);
    }

    /** Callers are slow to find, so they are compared last. */
    private boolean isToBeSynced(Change change, Supplier<List<String>> callers) {
        return Stream.of(
                        LostChange.targetOf(change.path, change.isData()),
                        LostChange.wideTargetOf(change.path, change.isData()))
                .filter(target -> syncedKinds.stream().anyMatch(kind -> LostChange.isAbout(kind, target)))
                .anyMatch(target ->
                        syncedKinds.contains(target) || syncedKinds.contains(LostChange.kindOf(target, callers.get())));
    }

    @Override
    public void beforePowerLoss(FollowedDisk disk) {
        awaitingSync.removeIf(it -> it.disk == disk);
        for (var cell : changesOf(disk).cellSet()) {
            Change change = cell.getValue();
            if (!change.isDurable())
                lost.add(new LostChange(
                        StoryTime.millis(change.atNanos),
                        StoryTime.millis(kernel.now()),
                        nameOfNode.apply(change.thread.node().name()),
                        LostChange.targetOf(change.path, change.isData()),
                        change.call,
                        change.path,
                        change.isData(),
                        cell.getColumnKey()));
        }
        latest.remove(disk);
    }
}
