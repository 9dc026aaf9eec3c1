package deploy;

import cluster.GuardedMachine;
import cluster.Node;
import cluster.Port;
import deploy.guard.WriteGuard;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import kit.Case;
import kit.Leftovers;
import kit.Trail;
import kit.simulated.Simulator;
import links.Link;
import links.Links;
import links.Question;
import links.wire.Wire;
import probe.NodeProbe;
import probe.Probes;
import search.Choices;

/** Runs the nodes of one deployment as child processes, on loopback or on a private network. */
public final class LocalSite implements Site {
    private final Map<Integer, LocalContext> contexts = new TreeMap<>();

    @Override
    public boolean isLocal() {
        return true;
    }

    @Override
    public boolean isJoined() {
        return false;
    }

    /** Prepares a node that belongs to no deployment, since several cases may use it in turn. */
    public static Node detached(String name, Launch launch, Path log, Trail trail) {
        return new Node(name, launch.ports(), launch.firstCommand(), launch.environment(), log, trail);
    }

    @Override
    public List<Placed> place(Plan plan) {
        Deployment deployment = plan.deployment();
        Map<String, Integer> fixed = plan.server().fixedPorts();
        if (!fixed.isEmpty()) deployment.requirePrivateNetwork("its nodes use the same port numbers");
        boolean linked = deployment.hasLinks()
                && !deployment.isOnPrivateNetwork()
                && !plan.server().peerPorts().isEmpty();
        Addresses addresses = deployment.addresses(plan.group(), linked);
        Map<String, Addresses.Ports> ports = new LinkedHashMap<>();
        Map<String, Addresses.Ports> peerPorts = new LinkedHashMap<>();
        for (String port : plan.server().ports())
            ports.put(port, fixed.containsKey(port) ? addresses.onEachHost(fixed.get(port)) : addresses.forClients(0));
        for (String port : plan.server().peerPorts())
            peerPorts.put(
                    port,
                    fixed.containsKey(port)
                            ? addresses.onEachHost(fixed.get(port))
                            : addresses.forPeers(port, Question.HTTP, 0));
        if (linked) openLinks(plan, addresses.between());
        for (int id : plan.ids())
            contexts.put(id, plan.c().closeAtEnd(new LocalContext(plan, id, addresses, ports, peerPorts, contexts)));
        // a node's ports are known only when all others have asked for them
        Map<Integer, Launch> launches = new HashMap<>();
        plan.ids().forEach(id -> launches.put(id, plan.launch(contexts.get(id))));
        List<Placed> placed = plan.ids().stream()
                .map(id -> prepare(plan.c(), contexts.get(id), launches.get(id)))
                .toList();
        for (Placed node : placed) {
            deployment
                    .privateNetwork()
                    .ifPresent(own ->
                            node.process().runsOn(own.host(node.context().id()).machine()));
            protect(plan.c(), node, launches.get(node.context().id()).userFolders());
        }
        CaseLinks.of(plan.c()).open();
        return placed;
    }

    private static Placed prepare(Case c, LocalContext context, Launch launch) {
        Optional<WorkingFolder> working = workingFolder(c, context, launch);
        Function<List<String>, List<String>> adapted =
                line -> working.map(own -> own.adapt(line)).orElse(line);
        if (launch.refusesRoot()) {
            UnprivilegedUser user = handOver(c, context, launch);
            working.map(own -> own.path().getParent()).ifPresent(user::own);
            adapted = adapted.andThen(user::command);
        }
        List<Port> ports = launch.ports().isEmpty() ? context.ports() : launch.ports();
        var node = new Node(c, context.name(), ports, adapted.apply(launch.firstCommand()), environment(c, launch));
        node.restartsBy(adapted.apply(launch.restartCommand()));
        if (launch.runsInNodeFolder()) node.worksIn(context.folder());
        working.ifPresent(own -> {
            node.worksIn(own.path());
            node.afterClose(own::removeBorrowed);
        });
        c.context()
                .find(AssertionFiles.class)
                .ifPresent(files -> node.setsAtEachStart(() -> files.forNextStart(node.id())));
        c.context().find(Probes.class).ifPresent(probes -> addProbe(c, probes, node, launch));
        context.servesAt(node.address());
        return new Placed(context, node);
    }

    private static void protect(Case c, Placed node, List<Path> folders) {
        if (folders.isEmpty() || Simulator.isInside()) return;
        Path data = node.context().folder();
        WriteGuard first = WriteGuard.of(c, folders, data); // opened before the nodes start, and so closed after them
        node.process()
                .runsOn(new GuardedMachine(
                        node.process().machine(),
                        program -> WriteGuard.of(c, folders, data).protect(program),
                        first.allowsMounts()));
    }

    /** A runtime that sees one CPU, such as Go's, runs no other task while a thread is preempted. */
    private static Map<String, String> environment(Case c, Launch launch) {
        if (!Simulator.isInside()) return launch.environment();
        Map<String, String> variables = new TreeMap<>(launch.environment());
        variables.put(Simulator.CPUS_VARIABLE, Choices.of(c).choose("simulated-cpus", "1", "2", "4"));
        variables.put(Simulator.CALL_MICROS_VARIABLE, Choices.of(c).choose("simulated-call-us", "1", "5", "21"));
        return variables;
    }

    /** The setting is drawn only once a JVM is known to run, so that other servers do not list it. */
    private static boolean choosesJavaSites(Choices choices, NodeProbe probe) {
        String name = "simulated-java-sites";
        List<String> values = List.of("off", "on");
        return (probe.expectsJvm() ? choices.chooseFrom(name, values) : choices.fixedOrFirst(name, values))
                .equals("on");
    }

    private static void addProbe(Case c, Probes probes, Node node, Launch launch) {
        Path folder = c.workspace().freshDataFolder(node.id() + "-probe");
        NodeProbe probe = probes.forNode(folder);
        if (Simulator.isInside() && choosesJavaSites(Choices.of(c), probe)) probe.addJavaSites();
        node.probeBy(probe);
        node.afterClose(() -> Leftovers.deleteTree(folder));
        if (launch.refusesRoot()) new UnprivilegedUser(folder).own(folder);
    }

    private static Optional<WorkingFolder> workingFolder(Case c, LocalContext context, Launch launch) {
        List<Path> visible = launch.visibleFolders();
        if (visible.isEmpty() || !WorkingFolder.suits(launch)) return Optional.empty();
        // another user can inherit a working directory to which it cannot follow a link
        if (launch.refusesRoot() && !new UnprivilegedUser(c.workspace().dataFolder()).canEnter(visible.getFirst()))
            return Optional.empty();
        return Optional.of(new WorkingFolder(
                c.workspace().freshDataFolder(context.name() + "-cwd"),
                launch,
                data -> c.note(data + " looks like data of an earlier run, so nodes see it only by its full path")));
    }

    private static UnprivilegedUser handOver(Case c, LocalContext context, Launch launch) {
        Path data = c.workspace().dataFolder();
        var user = new UnprivilegedUser(data);
        user.letThrough(data);
        user.own(context.folder());
        Optional.ofNullable(launch.environment().get("TMPDIR"))
                .map(folder -> Path.of(folder).normalize())
                .filter(folder -> folder.startsWith(data))
                .ifPresent(user::own);
        return user;
    }

    /**
     * A server may open its port a moment after others dial it. A link has taken the connection by then and would end
     * it, where without a link it is refused and dialled again: some servers need ten seconds to elect after that.
     */
    private static void openLinks(Plan plan, List<Link> between) {
        Function<String, Node> process = id -> id.matches("\\d+")
                ? plan.deployment().node(Integer.parseInt(id)).process()
                : null;
        Map<String, String> relays = new TreeMap<>();
        for (Link link : between)
            relays.computeIfAbsent(link.upstream(), at -> {
                Wire.Dial dial = Wire.toLate(
                        at,
                        () -> Optional.ofNullable(process.apply(link.to()))
                                .filter(Node::isAlive)
                                .isPresent());
                return plan.c()
                        .closeAtEnd(new Wire("relay-" + at, "127.0.0.1:0", dial))
                        .address();
            });
        Links links = Links.open(
                plan.c(),
                between.stream()
                        .map(link -> link.leadingTo(relays.get(link.upstream())))
                        .toList());
        links.connecting(process).onBypass(plan.deployment()::faultMissed);
        plan.deployment().connectBy(() -> links);
    }
}
