package deploy.remote;

import static java.util.stream.Collectors.joining;
import static kit.cli.CommandText.quoted;

import compile.GoProgram;
import deploy.Launch;
import deploy.NodeContext;
import deploy.Site;
import driver.Order;
import driver.Place;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import kit.ChildProcess;
import kit.ChildProcess.Said;
import kit.Unchecked;
import kit.UsageError;
import kit.os.ClassPath;

/**
 * A process group on an SSH host. The driver writes paths into its files, so they are gathered in a local folder and
 * copied to the same path on the host.
 */
final class SshNode extends HostedNode {
    private static final int LOWEST_PORT = 10_000;
    private static final int LOG_BYTES = 16 << 20;
    private final String ssh;
    private final Path root;
    private final String pid;
    private final List<SshNode> all;
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();
    private final Map<String, Integer> peers = new TreeMap<>();
    private final Iterator<Integer> free;
    private Launch launch;
    private boolean restarts;

    SshNode(Site.Plan plan, int id, Host host, String ssh, Path root, List<SshNode> all) {
        super(plan, id, host, false);
        this.ssh = ssh;
        this.root = root;
        this.all = all;
        pid = "$(cat " + root + "/pid)";
        ip = host.run("set -- $SSH_CONNECTION; echo $3");
        if (!ip.matches("[\\d.]+")) throw new UsageError(host + " was reached at '" + ip + "': name it by IPv4");
        String taken = host.attempt("cat /proc/net/tcp*").text();
        free = new Random()
                .ints(LOWEST_PORT, PacketFilter.CLIENT_PORTS)
                .distinct()
                .filter(port -> !taken.contains(":%04X ".formatted(port)))
                .iterator();
        plan.server().ports().forEach(port -> ports.put(port, allocate(port)));
        plan.server().peerPorts().forEach(port -> peers.put(port, allocate(port)));
    }

    private int allocate(String port) {
        return plan.server().fixedPorts().getOrDefault(port, free.next());
    }

    /** Asks the driver for the command line, and the host whether it can run that. */
    void prepare() {
        Unchecked.run(() -> Files.writeString(
                root.resolve("hosts"),
                all.stream()
                        .map(node -> node.ip + " n" + node.number + "\n")
                        .collect(joining("", "127.0.0.1 localhost\n", ""))));
        launch = plan.launch(place());
        if (launch.refusesRoot() && host.run("id -u").equals("0"))
            throw new UsageError("the server refuses to run as root: log in to " + host + " as another user");
        String program = launch.firstCommand().getFirst();
        if (program.startsWith("" + root)) Unchecked.run("cannot read " + program, () -> requireFit(Path.of(program)));
        else requireProgram(program);
        List.of("setsid", "tar").forEach(this::requireProgram);
    }

    private void requireProgram(String name) {
        if (host.attempt("command -v " + quoted(name)).exitCode() != 0)
            throw new UsageError(host + " has no " + name + " on the PATH of an SSH command: install it there");
    }

    /** A script needs its interpreter. Byte 18 of an ELF file names the processor that it needs. */
    private void requireFit(Path program) throws IOException {
        try (var in = Files.newInputStream(program)) {
            String head = new String(in.readNBytes(200), StandardCharsets.ISO_8859_1);
            var script = Pattern.compile("#! *(?:\\S*/env +(?:-S +)?)?(\\S+)").matcher(head);
            if (script.lookingAt()) requireProgram(script.group(1));
            else if (!head.startsWith("" + (char) Integer.parseInt(host.run("od -An -tu1 -j18 -N1 /bin/sh")), 18))
                throw new UsageError(program.getFileName() + " is not an executable for " + host + ": build it for "
                        + host.run("uname -sm"));
        }
    }

    /** A host that has the folder already shares its files with this machine. */
    void copy() {
        host.onUndo("files", script(Order.KILL) + "; sleep 0.1; rm -rf " + root);
        if (host.attempt("test -e " + root + "/hosts").exitCode() == 0) return;
        host.run("mkdir -m 700 " + root);
        String patient = ssh + " -o ServerAliveCountMax=60"; // on a slow line, signs of life queue behind the files
        String pipe = "tar -chf - -C " + root + " . | " + patient + " tar -xmof - -C " + root;
        Said said = Unchecked.get(() -> ChildProcess.run(ChildProcess.of("sh", "-c", pipe)));
        if (said.exitCode() != 0) throw new UsageError("files cannot be copied to " + host + ": " + said.text());
    }

    @Override
    void comeUp(boolean first) {
        restarts = !first;
        give(Order.START);
    }

    private List<String> line() {
        List<String> line = new ArrayList<>(List.of("env"));
        launch.environment().forEach((name, value) -> {
            if (value == null) line.addAll(1, List.of("-u", name));
            else line.add(name + "=" + value);
        });
        line.addAll(restarts ? launch.restartCommand() : launch.firstCommand());
        return line;
    }

    @Override
    String script(Order order) {
        String end = "; for _ in $(seq " + stopLimit.toMillis() / 50 + "); do [ -s " + root + "/exit ] && break;"
                + " sleep 0.05; done";
        return switch (order) {
            case START ->
                "cd " + root + "/data && rm -f ../pid ../exit || exit; (trap '' HUP; setsid sh -c"
                        + " 'echo $$ > ../pid; exec \"$@\"' - " + Host.script(line())
                        + "; echo $? > ../exit) >> ../log 2>&1 &"
                        + " for _ in $(seq 500); do [ -s ../pid ] && exit; sleep 0.01; done; exit 1";
            case STOP -> signal("TERM") + end + "; " + script(Order.KILL);
            case KILL -> "if " + signal("KILL") + "; then :" + end + "; fi";
            case PAUSE -> signal("STOP");
            case RESUME -> signal("CONT");
            case LOGS -> "tail -c " + LOG_BYTES + " " + root + "/log";
        };
    }

    private String signal(String name) {
        return "[ -s " + root + "/pid ] && kill -" + name + " -" + pid;
    }

    @Override
    Optional<String> look() {
        return Optional.of(stateOf(pid));
    }

    @Override
    String at(String port) {
        return ip + ":" + ports.computeIfAbsent(port, this::allocate);
    }

    @Override
    List<Integer> peerPorts() {
        // a server that declares no ports may use any of them between its nodes
        return List.copyOf(plan.server().ports().isEmpty() ? ports.values() : peers.values());
    }

    @Override
    public synchronized int exitCode() {
        return Integer.parseInt(host.run("cat " + root + "/exit"));
    }

    /** The path that a local file or folder has on the host. */
    private String shipped(Path file) {
        if (!Files.exists(file)) throw new UsageError(file + ": no such file to copy to " + host);
        return Unchecked.get(() -> {
            Path there = root.resolve("programs").resolve(file.getFileName());
            for (int i = 2; Files.exists(there) && !Files.isSameFile(there, file); i++)
                there = there.resolveSibling(i + "-" + file.getFileName());
            if (!Files.exists(there)) Files.createSymbolicLink(there, file.toAbsolutePath());
            return there.toString();
        });
    }

    @Override
    public NodeContext place() {
        return new HostedPlace(this) {
            @Override
            public Path folder() {
                return root.resolve("data");
            }

            @Override
            public Path hosts() {
                return root.resolve("hosts");
            }

            @Override
            public Place member(int id) {
                return all.get(plan.ids().indexOf(id)).place();
            }

            @Override
            public String reach(int id, String port) {
                return member(id).at(port);
            }

            @Override
            public String shipped(Path file) {
                return SshNode.this.shipped(file);
            }

            @Override
            public String program(String usual) {
                return plan.c()
                        .options()
                        .binary()
                        .or(() -> GoProgram.named(usual, plan.c().repository()))
                        .map(SshNode.this::shipped)
                        .orElse(usual);
            }

            @Override
            public List<String> java() {
                var files = ClassPath.paths(plan.server().classPath()).stream();
                return List.of("java", "-cp", files.map(SshNode.this::shipped).collect(joining(":")));
            }

            @Override
            public String peer(int id, String port) {
                if (!peers.containsKey(port)) throw new IllegalArgumentException("peerPorts() has no " + port);
                SshNode other = all.get(plan.ids().indexOf(id));
                return other.ip + ":" + other.peers.get(port);
            }
        };
    }
}
