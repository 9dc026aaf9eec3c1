package deploy;

import cluster.Port;
import cluster.Program;
import compile.GoProgram;
import driver.Certificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Skipped;
import kit.Workspace;
import kit.os.ClassPath;
import kit.os.OperatingSystem;
import search.Choices;

/** The addresses and the folder of a node on this machine. */
final class LocalContext implements NodeContext, AutoCloseable {
    private final Site.Plan plan;
    private final int id;
    private final Addresses addresses;
    private final Map<String, Addresses.Ports> declaredPorts;
    private final Map<String, Addresses.Ports> peerPorts;
    private final Map<Integer, LocalContext> all;
    private final Map<String, Port> furtherPorts = new LinkedHashMap<>();
    /** Null until the node is prepared. */
    private volatile String address;

    LocalContext(
            Site.Plan plan,
            int id,
            Addresses addresses,
            Map<String, Addresses.Ports> declaredPorts,
            Map<String, Addresses.Ports> peerPorts,
            Map<Integer, LocalContext> all) {
        this.plan = plan;
        this.id = id;
        this.addresses = addresses;
        this.declaredPorts = declaredPorts;
        this.peerPorts = peerPorts;
        this.all = all;
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public String name() {
        return plan.name(id);
    }

    @Override
    public Path folder() {
        return plan.deployment().folder(name());
    }

    @Override
    public LocalContext member(int other) {
        if (!all.containsKey(other)) throw new IllegalArgumentException("no node " + other + " among " + all.keySet());
        return all.get(other);
    }

    @Override
    public String address() {
        return address == null ? at(plan.clientPort()) : address;
    }

    void servesAt(String chosen) {
        address = chosen;
    }

    @Override
    public String at(String port) {
        if (plan.isPeerPort(port)) return peer(id, port);
        plan.requirePort(port);
        return declaredPorts.isEmpty()
                ? allocated(port).address()
                : declaredPorts.get(port).at(id);
    }

    private synchronized Port allocated(String port) {
        return furtherPorts.computeIfAbsent(
                port, _ -> addresses.newPort(id, plan.server().fixedPort(id, port)));
    }

    /** All its ports, that for clients first. */
    synchronized List<Port> ports() {
        List<Port> ports = new ArrayList<>(addresses.boundBy(id));
        if (declaredPorts.isEmpty()) ports.addFirst(allocated(CLIENT_PORT));
        return Stream.concat(ports.stream(), furtherPorts.values().stream())
                .distinct()
                .toList();
    }

    @Override
    public String peer(int other, String port) {
        if (!peerPorts.containsKey(port))
            throw new IllegalArgumentException(
                    "peer(" + other + ", \"" + port + "\"): peerPorts() has " + peerPorts.keySet());
        return peerPorts.get(port).told(id, other);
    }

    @Override
    public String reach(int other, String port) {
        if (other == id) return at(port);
        return plan.deployment()
                .link(name(), member(other).name(), port, member(other).at(port));
    }

    @Override
    public String hostName() {
        return plan.deployment()
                .privateNetwork()
                .map(own -> own.host(id).name())
                .orElse("localhost");
    }

    @Override
    public Path hosts() {
        Path nodes = plan.c().workspace().caseFolder().resolve(Workspace.NODES); // another user may have to read it
        return addresses.writeHosts(id, nodes.resolve(name() + ".hosts"));
    }

    @Override
    public String program(String usual) {
        return plan.c()
                .options()
                .binary()
                .map(file -> Program.executable("--binary", file))
                .or(() -> GoProgram.named(usual, plan.c().repository()))
                .map(Path::toString)
                .orElse(usual);
    }

    @Override
    public String shipped(Path file) {
        return file.toAbsolutePath().toString();
    }

    @Override
    public List<String> java() {
        String own = plan.server().classPath();
        List<String> line = new ArrayList<>(List.of(ChildProcess.OWN_JAVA));
        line.addAll(plan.server().jvmOptions());
        line.addAll(List.of("-cp", own.equals(ClassPath.OWN) ? own : ClassPath.of(own, ClassPath.OWN)));
        return List.copyOf(line);
    }

    @Override
    public Certificate certificate() {
        return plan.server().certificate(id);
    }

    @Override
    public String secret(String variable) {
        return plan.c().options().secret(variable);
    }

    @Override
    public synchronized void close() {
        furtherPorts.values().forEach(Port::close);
    }

    @Override
    public String choose(String name, String... values) {
        return plan.deployment().choices().choose(name, values);
    }

    @Override
    public boolean isHunted() {
        return Choices.isHunt(plan.c());
    }

    @Override
    public String installed(String program, String installCommand) {
        // Debian keeps servers in /usr/sbin, which is not on an ordinary user's PATH
        return OperatingSystem.onPath(program)
                .or(() -> Optional.of(Path.of("/usr/sbin").resolve(program)).filter(Files::isExecutable))
                .orElseThrow(() -> new Skipped(program + " is not installed: " + installCommand))
                .toString();
    }
}
