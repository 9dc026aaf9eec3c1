package cluster;

import crash.record.Recorder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.SetupError;
import kit.Skipped;
import kit.os.OperatingSystem;
import kit.simulated.Simulator;
import kit.verdict.KitComponent;

/** Disks for the nodes of a cluster: each is the folder where a driver keeps the data of its node. */
public final class LossyDisks implements KitComponent {
    /** The open disks, by the names of their nodes. */
    private static final Map<String, LossyDisk> OPEN = new ConcurrentHashMap<>();

    /** The files that were there before the first start of their node. */
    final Set<Path> prepared = ConcurrentHashMap.newKeySet();

    private final Map<String, LossyDisk> disks = new TreeMap<>();
    private final Set<String> startedNodes = ConcurrentHashMap.newKeySet();
    private final DiskBackend backend;
    private volatile boolean closed;

    private record OnFuse() {}

    private LossyDisks(Map<String, Path> folders, DiskBackend backend) {
        this.backend = backend;
        folders.forEach((node, folder) -> disks.put(node, new LossyDisk(this, folder)));
    }

    /** @param names of the folders of nodes in the data of the case. The case is skipped where the machine cannot show them. */
    public static LossyDisks under(Case c, Collection<String> names) {
        return mount(
                c, names.stream().distinct().collect(Collectors.toMap(name -> name, c.workspace()::newDataFolder)));
    }

    /** As {@link #under}, with the folder of each node by the node's name. */
    public static LossyDisks mount(Case c, Map<String, Path> byNode) {
        LossyDisks all = givenBackend(c)
                .map(factory -> c.closeAtEnd(new LossyDisks(byNode, factory.create(byNode.values()))))
                .orElseGet(() -> mountOnMachine(c, byNode));
        OPEN.putAll(all.disks);
        return all;
    }

    private static Optional<DiskBackend.Factory> givenBackend(Case c) {
        if (Simulator.isInside()) return Optional.of(folders -> new SimulatedBackend(folders, DiskMode.selected(c)));
        return c.context().find(DiskBackend.Factory.class);
    }

    private static LossyDisks mountOnMachine(Case c, Map<String, Path> byNode) {
        unavailable(c).ifPresent(reason -> {
            throw new Skipped(reason);
        });
        if (!isInCompose(c) && !asksForFuse(c) && Recorder.unavailable().isEmpty())
            return c.closeAtEnd(new LossyDisks(byNode, new TracedBackend(c, byNode.values())));
        var fuse = new FuseBackend(c, byNode.values());
        var all = c.closeAtEnd(new LossyDisks(byNode, fuse));
        fuse.awaitMount(DiskMode.selected(c));
        return all;
    }

    /** As {@code --fuse}, for the disks that the case mounts from now on, until the current {@link Case#scoped} ends. */
    public static void useFuse(Case c) {
        c.context().bind(OnFuse.class, new OnFuse());
    }

    private static boolean asksForFuse(Case c) {
        return c.options().fuse() || c.context().find(OnFuse.class).isPresent();
    }

    private static boolean isInCompose(Case c) {
        return c.options().on().filter(on -> on.way().equals("compose")).isPresent();
    }

    /** Whether the disks see the writes of every process, and not only those of their nodes. */
    public boolean seeAllProcesses() {
        return backend.seesAllProcesses();
    }

    /** The reason for which this case cannot have such disks, with the remedy. */
    public static Optional<String> unavailable(Case c) {
        if (givenBackend(c).isPresent()) return Optional.empty();
        if (isInCompose(c)) return FuseBackend.unavailable().map("power loss in containers needs FUSE: "::concat);
        if (c.options().on().isPresent() || !c.options().at().isEmpty())
            return Optional.of("a disk that loses power needs local processes, or a new Compose project");
        if (asksForFuse(c)) return FuseBackend.unavailable().map("there is no FUSE: "::concat);
        return unavailableOnMachine();
    }

    /** As {@link #unavailable}, for local processes. */
    public static Optional<String> unavailableOnMachine() {
        if (!OperatingSystem.isLinux()) return Optional.of("simulated power loss needs Linux; use a virtual machine");
        return Recorder.unavailable()
                .flatMap(reason -> FuseBackend.unavailable()
                        .map(remedy -> "simulated power loss needs ptrace (" + reason + ") or FUSE: " + remedy));
    }

    /** By their names. */
    public List<LossyDisk> all() {
        return List.copyOf(disks.values());
    }

    /** That of a node. */
    public static LossyDisk of(Case c, String node) {
        return find(c, node)
                .orElseThrow(() -> new SetupError(node + " has no disk that faults can act on: add .onLossyDisks()"
                        + " before .start(), or Need.LOSSY_DISKS to start(c, …)"));
    }

    /** That of the latest node of this name, if it has one. */
    public static Optional<LossyDisk> find(Case c, String node) {
        return mounted(c).flatMap(all -> Stream.ofNullable(all.disks.get(node))).findFirst();
    }

    private static Stream<LossyDisks> mounted(Case c) {
        return c.open(LossyDisks.class).stream().filter(all -> !all.closed);
    }

    /** What was laid there for a node before its first start, such as its configuration, is kept. */
    static void startsNow(Node node) {
        LossyDisk disk = OPEN.get(node.id());
        if (disk == null) return;
        LossyDisks all = disk.all();
        if (all.startedNodes.add(node.id())) {
            disk.settle();
            all.backend.settledFiles(disk.folder()).forEach(all.prepared::add);
        }
        all.backend.beforeStart(node, disk);
    }

    /** What servers wrote at their start is kept from now on, as it would be after half a minute. Nothing happens in a case without such disks, or with a {@link PowerCut}. */
    public static void settle(Case c) {
        if (c.context().find(PowerCut.class).isEmpty())
            mounted(c).forEach(all -> all.disks.values().forEach(LossyDisk::settle));
    }

    String ask(String command) {
        return backend.ask(command);
    }

    @Override
    public void requireWorking() {
        backend.requireWorking();
    }

    /** What was on them lies in the same folders from then on. */
    @Override
    public synchronized void close() throws IOException {
        if (closed) return;
        closed = true;
        disks.forEach(OPEN::remove);
        backend.close();
    }
}
