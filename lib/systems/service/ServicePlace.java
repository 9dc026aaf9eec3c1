package systems.service;

import deploy.Deployment;
import deploy.Launch;
import deploy.NodeContext;
import deploy.remote.HostedNode;
import exchange.Exchanges;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import kit.Case;
import kit.SetupError;
import kit.Skipped;
import kit.Unchecked;
import kit.os.OperatingSystem;

/** Where a node is: its addresses, those of other nodes as it finds them, and its folder. */
public final class ServicePlace {
    private static final String FIRST = NodeContext.CLIENT_PORT;
    private final Case c;
    private final Deployment deployment;
    private final NodeContext node;
    private final List<String> roles;

    /** @param roles of all nodes of the service so far, in the order of their ids */
    ServicePlace(Case c, Deployment deployment, NodeContext node, List<String> roles) {
        this.c = c;
        this.deployment = deployment;
        this.node = node;
        this.roles = roles;
    }

    /** As {@link Service#nodes(String, int)} named it; without roles, the name of the service. */
    public String role() {
        return roles.get(id() - 1);
    }

    /** 1, 2, 3 and so on. */
    public int id() {
        return node.id();
    }

    /** As logs and reports call it, such as {@code node1}. */
    public String name() {
        return node.name();
    }

    /** The folder in which the process runs: empty at first, and gone after the case. */
    public Path folder() {
        return node.folder();
    }

    /** A setting that hunts draw anew for each cluster; other cases get the first value. */
    @SafeVarargs
    public final <T> T choose(String name, T... values) {
        return deployment.choices().choose(name, values);
    }

    /** {@code host:port} where the node serves. */
    public String address() {
        return at(FIRST);
    }

    /** The IP address on which the node listens, and which it advertises. */
    public String host() {
        return node.hostOf(FIRST);
    }

    /** That of another node. No proxy leads there, so a fault on the network moves the case to a private one. */
    public String host(int other) {
        return node.member(other).hostOf(FIRST);
    }

    /** The name by which nodes and clients reach a node, such as {@code node2} on a private network. */
    public String hostName(int other) {
        return node.member(other).hostName();
    }

    public int port() {
        return port(FIRST);
    }

    /** {@code host:port} of a further port, by a name of the case's choice, such as {@code admin}. */
    public String at(String port) {
        return node.at(port);
    }

    public int port(String name) {
        return node.portOf(name);
    }

    /**
     * {@code host:port} where this node finds another one of its service; its own is {@link #address}. A link leads
     * there, which faults can cut. Nodes that tell each other their own addresses go round it.
     */
    public String peer(int other) {
        return peer(other, FIRST);
    }

    /** As {@link #peer(int)}, for a port of {@link #at}. */
    public String peer(int other, String port) {
        if (other < 1 || other > roles.size())
            throw new IllegalArgumentException("peer(" + other + "): there are nodes 1 to " + roles.size());
        return node.reach(other, port);
    }

    /** All the others, as {@link #peer(int)} has them. */
    public List<String> peers() {
        return others().mapToObj(this::peer).toList();
    }

    /** The others that have this role. */
    public List<String> peers(String role) {
        return others().filter(other -> roles.get(other - 1).equals(role))
                .mapToObj(this::peer)
                .toList();
    }

    private IntStream others() {
        return IntStream.rangeClosed(1, roles.size()).filter(other -> other != id());
    }

    /** {@code host:port} where this node finds one of another service of the case, over a link or through {@link Exchanges}. */
    public String to(ServiceNode other) {
        if (!deployment.site().isLocal() || other.process() instanceof HostedNode)
            throw new Skipped(
                    "n.to(" + other + ") links local processes only: with --on, make both roles of one service");
        Optional<String> tapped = Exchanges.find(c)
                .map(all -> all.between(name(), () -> deployment.node(id()), other.name(), other.address()));
        if (tapped.isPresent() && !deployment.isOnPrivateNetwork()) return tapped.get();
        return deployment.link(name(), other.name(), FIRST, tapped.orElse(other.address()));
    }

    /** Writes a file into the node's folder, such as its configuration. */
    public Path file(String path, String text) {
        return Unchecked.get(() -> {
            Path file = folder().resolve(path);
            Files.createDirectories(file.getParent());
            return Files.writeString(file, text);
        });
    }

    /** The program of {@code --binary}, else this one. */
    public String program(String usual) {
        return c.options().binary().map(node::shipped).orElse(usual);
    }

    /** A command line for a class on the class path of the case, by the JVM that runs it. */
    public List<String> java(String mainClass, String... arguments) {
        List<String> line = new ArrayList<>(node.java());
        line.add(1, "-XX:TieredStopAtLevel=1");
        line.add(mainClass);
        line.addAll(List.of(arguments));
        return line;
    }

    /** The absolute path of a file or folder beside the case. For a data file it is that of a copy, which all nodes share. */
    public String beside(String path) {
        Path file = caseFolder().resolve(path).normalize();
        return node.shipped(deployment.site().isLocal() ? CaseFiles.shared(c, file) : file);
    }

    private Path caseFolder() {
        return c.header().file().toAbsolutePath().normalize().getParent();
    }

    Launch launch(Service service) {
        List<String> command = line("command", service.command);
        if (command.isEmpty())
            throw new SetupError(name() + " has no command line: command(n -> List.of(\"./server\", n.address()))");
        var sidecars = service.sidecars.stream()
                .map(sidecar -> line("sidecar", sidecar))
                .filter(line -> !line.isEmpty());
        return Launch.of(command)
                .restartingBy(line("restartCommand", service.restartCommand))
                .withSidecars(sidecars.toList())
                .withEnvironment(environment(service))
                .refusingRoot(service.refusesRoot)
                .protecting(List.of(Path.of("").toAbsolutePath(), caseFolder()))
                .inNodeFolder();
    }

    /** Temporary files go with the case, and what Python prints is in the log at once, also before a kill. */
    private Map<String, String> environment(Service service) {
        Path temporary = deployment.site().isLocal()
                ? c.workspace().freshDataFolder(name() + "-tmp")
                : Unchecked.get(() -> Files.createDirectories(folder().resolveSibling("tmp")));
        Map<String, String> environment =
                new HashMap<>(Map.of("TMPDIR", temporary.toString(), "PYTHONUNBUFFERED", "1"));
        environment.putAll(ServiceCluster.told(this, "environment", service.environment));
        return environment;
    }

    /** A command line with {@link CaseFiles} resolved: the process runs in its own folder. */
    private List<String> line(String method, Service.PerNode<List<String>> command) {
        List<String> line = new CaseFiles(c, caseFolder(), folder(), node::shipped)
                .resolve(ServiceCluster.told(this, method, command));
        if (!line.isEmpty() && deployment.site().isLocal()) requireProgram(line.getFirst(), caseFolder());
        return line;
    }

    private void requireProgram(String program, Path beside) {
        boolean isFile = program.contains("/") && Files.isRegularFile(Path.of(program));
        if (isFile
                ? Files.isExecutable(Path.of(program))
                : OperatingSystem.onPath(program).isPresent()) return;
        String reason = isFile
                ? program + " is not executable: chmod +x, or name its interpreter first"
                : "there is no program " + program + ", neither on the PATH nor beside the case in " + beside;
        throw new SetupError("cannot start " + name() + ": " + reason);
    }
}
