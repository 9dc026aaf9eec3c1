package systems.service;

import cluster.Port;
import deploy.CaseLinks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.ClassPath;
import kit.OperatingSystem;
import kit.SetupError;
import kit.Unchecked;

/** Where a node is: its addresses, those of other nodes as it finds them, and its folder. */
public final class ServicePlace implements AutoCloseable {
    private static final String FIRST = "client";
    private final Case c;
    private final int id;
    private final String name;
    private final List<ServicePlace> all;
    private final Path folder;
    private final Map<String, Port> ports = new LinkedHashMap<>();

    /** @param all places of the service, this one among them */
    ServicePlace(Case c, int id, String name, List<ServicePlace> all) {
        this.c = c;
        this.id = id;
        this.name = name;
        this.all = all;
        folder = c.workspace().freshDataFolder(name);
        at(FIRST);
    }

    /** 1, 2, 3 and so on. */
    public int id() {
        return id;
    }

    /** As logs and reports call it, such as {@code node1}. */
    public String name() {
        return name;
    }

    /** The folder in which the process runs: empty at first, and gone after the case. */
    public Path folder() {
        return folder;
    }

    /** {@code host:port} where the node serves. */
    public String address() {
        return at(FIRST);
    }

    public int port() {
        return port(FIRST);
    }

    /** {@code host:port} of a further port, by a name of the case's choice, such as {@code admin}. */
    public String at(String port) {
        return ports.computeIfAbsent(port, p -> Port.free()).address();
    }

    public int port(String name) {
        at(name);
        return ports.get(name).number();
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
        if (other < 1 || other > all.size())
            throw new IllegalArgumentException("peer(" + other + "): there are nodes 1 to " + all.size());
        ServicePlace it = all.get(other - 1);
        return it == this ? at(port) : CaseLinks.of(c).between(name, it.name, port, it.at(port));
    }

    /** All the others, as {@link #peer(int)} has them. */
    public List<String> peers() {
        return all.stream().filter(p -> p != this).map(p -> peer(p.id)).toList();
    }

    /** {@code host:port} where this node finds one of another service of the case, over a link as well. */
    public String to(ServiceNode other) {
        return CaseLinks.of(c).between(name, other.name(), FIRST, other.address());
    }

    /** Writes a file into the node's folder, such as its configuration. */
    public Path file(String path, String text) {
        return Unchecked.get(() -> {
            Path file = folder.resolve(path);
            Files.createDirectories(file.getParent());
            return Files.writeString(file, text);
        });
    }

    /** The program of {@code --binary}, else this one. */
    public String program(String usual) {
        return c.options()
                .binary()
                .map(file -> file.toAbsolutePath().toString())
                .orElse(usual);
    }

    /** A command line for a class on the class path of the case, by the JVM that runs it. */
    public List<String> java(String mainClass, String... arguments) {
        var line = List.of(ChildProcess.OWN_JAVA, "-XX:TieredStopAtLevel=1", "-cp", ClassPath.OWN, mainClass);
        return Stream.concat(line.stream(), Stream.of(arguments)).toList();
    }

    /** The absolute path of a file or folder beside the case. All nodes that get it share it, and may change it. */
    public String beside(String path) {
        return caseFolder().resolve(path).normalize().toString();
    }

    private Path caseFolder() {
        return c.header().file().toAbsolutePath().normalize().getParent();
    }

    /** The command line of the node, with {@link CaseFiles} resolved: the process runs in its own folder. */
    List<String> line(Service.PerNode<List<String>> command) {
        Path beside = caseFolder();
        List<String> said = ServiceCluster.told(this, "command", command);
        if (said.isEmpty())
            throw new SetupError(name + " has no command line: command(n -> List.of(\"./server\", n.address()))");
        List<String> line = new CaseFiles(c, beside, folder).resolve(said);
        requireProgram(line.getFirst(), beside);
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
        throw new SetupError("cannot start " + name + ": " + reason);
    }

    List<Port> ports() {
        return new ArrayList<>(ports.values());
    }

    @Override
    public void close() {
        ports.values().forEach(Port::close);
    }
}
