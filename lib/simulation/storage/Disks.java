package simulation.storage;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import crash.live.DiskCall;
import crash.live.DiskObserver;
import crash.live.FollowedDisk;
import crash.record.FollowedFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Unchecked;
import org.apache.commons.lang3.StringUtils;
import simulation.kernel.Call;
import simulation.kernel.ControlService;
import simulation.kernel.Kernel;
import simulation.kernel.NotRestorable;
import simulation.kernel.SimNode;
import simulation.kernel.SimThread;
import simulation.kernel.WaitQueue;
import simulation.machine.MachineCalls;
import simulation.machine.Sandbox;
import trace.FileStatus;
import trace.ThreadFiles;

/**
 * The lossy disks of a simulation, and the control service {@code disk}. The request {@code mount FOLDER} returns a
 * number. That stands for the disk in {@code unmount NUMBER}, and in the commands of {@code cluster.LossyDisk}.
 */
public final class Disks implements ControlService {
    private static final Duration STORE_SCAN_INTERVAL = Duration.ofSeconds(5);

    /** Is woken after each command. */
    final WaitQueue commands = new WaitQueue();

    final FileLog log;
    private final Kernel kernel;
    private final FollowedFolders folders = new FollowedFolders(this::filesOfProcesses);
    private final Map<String, FollowedDisk> mounted = new LinkedHashMap<>();
    /** The nodes that have changed each disk, and whose {@code sync} therefore covers it. */
    private final SetMultimap<FollowedDisk, SimNode> users = HashMultimap.create();

    private DiskObserver observer = DiskObserver.NONE;
    private Optional<SimThread> caller = Optional.empty();
    private long mounts;
    private boolean isScanPlanned;

    Disks(Kernel kernel, FileLog log) {
        this.kernel = kernel;
        this.log = log;
        kernel.onClose(folders);
        kernel.beforeCheckpoint(() -> {
            if (!mounted.isEmpty()) throw new NotRestorable("a lossy disk is mounted");
        });
    }

    /** The observer gets the disks that are mounted from now on. */
    public void observeBy(DiskObserver given) {
        observer = given;
    }

    /** The thread whose call is being passed to the disks just now. */
    public Optional<SimThread> caller() {
        return caller;
    }

    private Collection<ThreadFiles> filesOfProcesses() {
        return kernel.processes().stream()
                .flatMap(process -> process.threads().stream().limit(1))
                .map(thread -> thread.tracee().files())
                .toList();
    }

    Collection<FollowedDisk> all() {
        return mounted.values();
    }

    boolean isMounted(FollowedDisk disk) {
        return mounted.containsValue(disk);
    }

    @Override
    public String answer(SimThread caller, String verb, String arguments) throws IOException {
        if (verb.equals("mount")) return mount(Path.of(arguments));
        String number = StringUtils.substringBefore(arguments, " ");
        FollowedDisk disk = mounted.get(number);
        if (disk == null) throw new IllegalArgumentException("there is no disk " + number);
        commands.wakeAll();
        if (!verb.equals("unmount")) return command(disk, verb, StringUtils.substringAfter(arguments, " "));
        mounted.remove(number).stopFollowing();
        users.removeAll(disk);
        return "done";
    }

    private String command(FollowedDisk disk, String verb, String argument) throws IOException {
        String answer = disk.command(verb, argument);
        if (verb.equals("lose")) disk.stamps().forEachRenumbered(kernel.get(MachineCalls.class)::succeeds);
        return answer;
    }

    private String mount(Path folder) throws IOException {
        Sandbox sandbox = kernel.get(Sandbox.class);
        if (!isRealFolder(sandbox, folder))
            throw new IllegalArgumentException(folder + " is not the real path of a writable folder");
        for (FollowedDisk other : all())
            if (folder.startsWith(other.folder) || other.folder.startsWith(folder))
                throw new IllegalArgumentException(folder + " overlaps the disk " + other.folder);
        String number = String.valueOf(++mounts);
        mounted.put(number, new FollowedDisk(folder, sandbox.outerPath(folder), folders, kernel::now, log::note));
        mounted.get(number).observeBy(observer);
        return number;
    }

    /** The simulator would follow a symbolic link out of the simulation. */
    private static boolean isRealFolder(Sandbox sandbox, Path folder) {
        if (!folder.isAbsolute() || !folder.equals(folder.normalize())) return false;
        for (Path part = folder; part.getParent() != null; part = part.getParent())
            if (!Files.isDirectory(sandbox.outerPath(part), LinkOption.NOFOLLOW_LINKS)) return false;
        return Files.isWritable(sandbox.outerPath(folder));
    }

    /** Runs the call if it concerns a disk, and returns its parts. */
    List<DiskCall> follow(Call call) throws IOException {
        caller = Optional.of(call.thread());
        try {
            if (!mounted.isEmpty()) folders.follow(call.syscall(), call.process()::borrow);
        } finally {
            caller = Optional.empty();
        }
        return takeParts(call);
    }

    /** Begins a sync of the disks of the caller's node, and of the one that holds this file. */
    List<DiskCall> syncAll(Call call, Optional<FileStatus> file) throws IOException {
        for (FollowedDisk disk : all()) {
            if (users.containsEntry(disk, call.node())
                    || file.filter(disk.followed()::holds).isPresent()) disk.beginSyncOfAll();
        }
        return takeParts(call);
    }

    private List<DiskCall> takeParts(Call call) {
        List<DiskCall> parts = new ArrayList<>();
        for (FollowedDisk disk : all()) {
            disk.takeCall().ifPresent(parts::add);
            planScan(disk);
        }
        for (DiskCall part : parts) users.put(part.disk, call.node());
        return parts;
    }

    /** The write-back timer of ext4 must also see the stores of a program that makes no further call. */
    private void planScan(FollowedDisk disk) {
        if (isScanPlanned || !disk.needsScans()) return;
        isScanPlanned = true;
        kernel.clock().after(STORE_SCAN_INTERVAL.toNanos(), () -> Unchecked.run(this::scan));
    }

    private void scan() throws IOException {
        isScanPlanned = false;
        for (FollowedDisk disk : all()) {
            if (disk.needsScans()) disk.followed().refresh();
            planScan(disk);
        }
    }
}
