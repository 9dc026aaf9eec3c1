package systems.declared;

import cluster.LossyDisks;
import cluster.Node;
import cluster.NodeClock;
import cluster.Wait;
import cluster.Wait.Seen;
import com.google.common.collect.Maps;
import deploy.Deployment;
import deploy.NodeContext;
import deploy.NodeGroup;
import http.ConnectionReuse;
import http.Http;
import http.Listener;
import hunt.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import kit.Case;
import kit.NetworkChoice;
import kit.Patience;
import kit.Processors;
import kit.SetupError;
import kit.simulated.Simulator;
import systems.Helper;
import workload.Connector;

/** The running services of a system, with the values that its set-up has saved. */
final class SystemCluster {
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Duration WRONG_PORT_LIMIT = Duration.ofSeconds(10);

    final SystemFile file;
    final Deployment deployment;
    final Programs programs;
    /** A folder that no fault touches, for the state of its clients. */
    final Path scratch;

    final Map<String, String> saved = new ConcurrentHashMap<>();
    private final Case c;
    private final List<Member> members;
    private final Map<ServiceEntry, Helper> bundled = new HashMap<>();
    private final Map<String, Http> httpClients = new ConcurrentHashMap<>();
    private final NodeLauncher launcher;

    /** Starts the bundled servers, and prepares the other nodes. */
    SystemCluster(Case c, SystemFile file, Target.Setup setup) {
        this.c = c;
        this.file = file;
        members = file.members();
        scratch = c.workspace().freshDataFolder("scratch");
        deployment = Deployment.local(c).withLinks(true).onLossyDisks(setup.lossyDisks());
        chooseNetwork();
        deployment.tolerates(file.faultModel);
        for (ServiceEntry service : file.services)
            service.bundled.ifPresent(
                    kind -> bundled.put(service, ServiceEntry.BUNDLED.get(kind).apply(c)));
        launcher = new NodeLauncher(c, this);
        List<Member> own = members.stream()
                .filter(node -> node.service().bundled.isEmpty())
                .toList();
        var group = new NodeGroup(own.stream()
                .map(node -> new NodeGroup.Member(node.id(), node.name(), node.service().name))
                .toList());
        deployment.add(group, launcher);
        for (Member node : own)
            deployment.manage(
                    node.id(),
                    node.service().name,
                    launcher.nodeOf(node, deployment.node(node.id()).process()));
        bundled.forEach(
                (service, server) -> deployment.manage(service.nodes.getFirst().id(), service.name, server));
        Map<String, Names.Meaning> scope = file.names.inRequest(List.of());
        Map<String, String> environment = Map.copyOf(Maps.transformValues(
                file.environment, text -> viewOf(members.getFirst()).fill(text, scope)));
        programs = c.closeAtEnd(new Programs(c, file, environment));
        c.<AutoCloseable>closeAtEnd(() -> httpClients.values().forEach(Http::close));
    }

    /** Members of a cluster usually need the same list of addresses, which proxies cannot give them. */
    private void chooseNetwork() {
        if (file.services.stream().anyMatch(ServiceEntry::needsLoopback)) return;
        if (file.services.stream().anyMatch(ServiceEntry::hasFixedPort))
            deployment.requirePrivateNetwork("a service has a fixed port");
        else if (file.services.stream().anyMatch(service -> !service.memberLists.isEmpty())
                && deployment.allowPrivateNetwork().obstacleToPartitions().isEmpty())
            deployment.requirePrivateNetwork("a service has a list of members");
        else if (!Simulator.isInside() || c.options().network() == NetworkChoice.PRIVATE)
            deployment.allowPrivateNetwork();
    }

    static List<Path> userFolders(SystemFile file) {
        return List.of(Path.of("").toAbsolutePath(), file.folder());
    }

    /** A failure here is a mistake in the file, since no fault has come yet. */
    void start() {
        c.closeAtEnd(deployment); // again, so that nodes end before their links and disks
        for (List<ServiceEntry> stage : file.startStages) {
            List<Member> nodes = stage.stream()
                    .filter(service -> service.bundled.isEmpty())
                    .flatMap(service -> service.nodes.stream())
                    .toList();
            nodes.forEach(node -> deployment.node(node.id()).launch());
            nodes.forEach(this::awaitFirstStart);
        }
    }

    private void awaitFirstStart(Member member) {
        Node process = deployment.node(member.id()).process();
        var unreachable = Patience.of(WRONG_PORT_LIMIT);
        try {
            Wait.until(
                    member + " is ready",
                    member.service().startLimit.orElse(START_LIMIT),
                    () -> {
                        deployment.processes().forEach(Node::requireAlive);
                        if (unreachable.isOver())
                            wrongAddress(member, process).ifPresent(hint -> {
                                throw new SetupError(hint);
                            });
                    },
                    () -> launcher.lack(member, process)
                            .<Seen<Boolean>>map(Seen::notYet)
                            .orElse(Seen.done(true)));
        } catch (SetupError e) {
            Member blamed = members.stream()
                    .filter(node -> deployment.node(node.id()).process().endedByItself())
                    .findFirst()
                    .orElse(member);
            throw new SetupError(file.placeOf(blamed.service().place) + ": " + e.getMessage() + adviceOn(blamed, e), e);
        }
        deployment.node(member.id()).isBack();
    }

    private String adviceOn(Member member, SetupError error) {
        if (deployment.node(member.id()).process().endedByItself())
            return "\n"
                    + "Check its command. If it exits while a service that it needs is away, give it after: [NAME] and"
                    + " restart: always";
        return "\n" + deployment.node(member.id()).process().logTail()
                + (error.isTimeout()
                        ? "\nA service without a port needs ports: [], and a slow one starts-within-seconds"
                        : "");
    }

    private Optional<String> wrongAddress(Member member, Node process) {
        if (member.service().ports.isEmpty()) return Optional.empty();
        String first = member.service().ports.keySet().iterator().next();
        return deployment
                .boundToLoopback(member.id())
                .or(process::listensOnIpv6Only)
                .or(() -> process.listensElsewhere()
                        .map(ports -> member + " listens on port " + ports + ", and not at {" + first + "}. Pass that"
                                + " address in its command, or declare a fixed port, as in ports: {" + first + ": "
                                + ports.split(",", 2)[0] + "}"));
    }

    /** From now on, an exit or a stall of a node is a finding. */
    void markServed() {
        members.stream()
                .filter(node -> node.service().bundled.isEmpty())
                .forEach(node -> deployment.node(node.id()).process().judged());
        LossyDisks.settle(c);
        c.served();
    }

    /** Bundled servers keep the machine's clock. */
    List<NodeClock> clocks() {
        return members.stream()
                .filter(node -> node.service().bundled.isEmpty())
                .map(node -> deployment.node(node.id()).process().clock())
                .toList();
    }

    Member member(int id) {
        return members.get(id - 1);
    }

    /** For a client's request to this node. */
    View viewOf(Member node) {
        return new View(this, Optional.empty(), node, saved);
    }

    String address(Optional<NodeContext> dialler, Member node, String port) {
        Helper server = bundled.get(node.service());
        String key = node.service().portKey(port);
        if (dialler.isEmpty())
            return server == null ? deployment.context(node.id()).at(key) : server.address();
        if (server == null) return dialler.get().reach(node.id(), key);
        return deployment.link(dialler.get().name(), server.name(), key, server.address());
    }

    Path folder(Member node) {
        return deployment.folder(node.name());
    }

    Helper bundled(ServiceEntry service) {
        return bundled.get(service);
    }

    String setting(String name) {
        return deployment.choices().chooseFrom(name, file.settings.get(name));
    }

    String secret(String variable) {
        return c.options().secret(variable);
    }

    Duration requestTimeout(Duration usual) {
        return Processors.stretched(c.options().requestTimeout(usual));
    }

    /** A kept connection could make a request fail after its node has recovered. */
    Http http(String base) {
        return httpClients.computeIfAbsent(
                base, _ -> new Http(base, base, Connector.NO_LIMIT, Listener.NONE).reusing(ConnectionReuse.NEVER));
    }
}
