package driver.yaml;

import deploy.guard.WriteGuard;
import driver.FaultModel;
import driver.KeyValueServer;
import driver.LogServer;
import driver.Place;
import driver.Server;
import driver.Told;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.UsageError;
import search.Choices;

/** What the YAML drivers of all kinds share: how a node starts, and the client program. */
public abstract class YamlServer implements Server {
    static final int TIMEOUT_MS = 5000;
    private static final Map<String, String> FEATURE_OF_METHOD =
            Map.of("compact", "compact", "transferLeadership", "transfer-leader", "addMember", "membership");

    final DriverFile file;
    private final List<String> features;
    private final Map<Integer, List<Integer>> membersOfNode = new ConcurrentHashMap<>();
    private volatile ClientProgram program;

    YamlServer(DriverFile file, List<? extends Enum<?>> ofInterface, String... others) throws IOException {
        this.file = file;
        features = file.among(
                "features",
                Stream.concat(ofInterface.stream().map(Choices::word), Stream.of(others))
                        .toList());
    }

    /** Reads a driver, and starts nothing. */
    public static YamlServer read(Path path) throws IOException {
        var file = new DriverFile(path);
        return switch (file.kind) {
            case "key-value" -> new YamlKeyValue(file);
            case "custom" -> new YamlCustom(file);
            case "log" -> new YamlLog(file);
            case "queue" -> new YamlQueue(file);
            case "locks" -> new YamlLocks(file);
            case "engine" -> new YamlEngine(file);
            default -> new YamlSql(file);
        };
    }

    /** Starts the client program and ends it again, so that a broken one is reported before any case. */
    public void tryClient() throws IOException, InterruptedException {
        if (!file.has("client")) return;
        Path log = Files.createTempFile("casebook-client-", ".log");
        try (var guard = WriteGuard.of(userFolders());
                var trial = new ClientProgram(
                        guard.protect(inFolder(file.command("client"))),
                        log,
                        Duration.ofMillis(2 * TIMEOUT_MS),
                        _ -> {})) {
            trial.greet();
        } finally {
            Files.delete(log);
        }
    }

    /** Uses the case's client program, which is started if need be. */
    public void attachTo(Case c) throws IOException, InterruptedException {
        if (!file.has("client")) return;
        if (c.open(ClientProgram.class).isEmpty()) {
            Duration timeout = c.options().requestTimeout(Duration.ofMillis(TIMEOUT_MS));
            c.closeAtEnd(new ClientProgram(
                            programCommand(c, "client"), c.workspace().privateFile("client.log"), timeout, c::abort))
                    .greet();
        }
        program = c.open(ClientProgram.class).getFirst();
    }

    ProcessBuilder programCommand(Case c, String key) {
        return WriteGuard.of(c, userFolders(), c.workspace().dataFolder()).protect(inFolder(file.command(key)));
    }

    /** The folders that its nodes and programs must not change. */
    public List<Path> userFolders() {
        return List.of(Path.of("").toAbsolutePath(), folder());
    }

    private ProcessBuilder inFolder(List<String> words) {
        return ChildProcess.of(words.stream()
                        .map(word -> Placeholders.fillForClient(file, word))
                        .toList())
                .directory(folder().toFile());
    }

    /** The release that the file names; empty if it names none. */
    public String declaredRelease() {
        return file.release;
    }

    /** Asks the program of a local node for its release. Returns an empty text if there is no way to. */
    public String askRelease(Place node) {
        if (!file.has("version-command")) return "";
        List<String> words = new ArrayList<>(file.command("version-command"));
        if (file.command("command").indexOf(words.getFirst()) == 0) words.set(0, node.program(words.getFirst()));
        try (var guard = WriteGuard.of(userFolders())) {
            return ChildProcess.output(guard.protect(inFolder(words)), Map.of());
        }
    }

    /** The folder of the driver's file. */
    public Path folder() {
        return file.path.getParent();
    }

    ClientProgram program() {
        return program;
    }

    public String fingerprint() {
        return file.fingerprint();
    }

    /** Whether it has this optional method of a Java driver. */
    public boolean offers(String method) {
        return has(FEATURE_OF_METHOD.getOrDefault(method, method));
    }

    boolean has(String feature) {
        return features.contains(feature);
    }

    void require(String feature) {
        if (!has(feature)) throw new UnsupportedOperationException("the feature " + feature);
    }

    <E extends Enum<E>> Set<E> declared(E[] all) {
        return Stream.of(all).filter(it -> has(Choices.word(it))).collect(Collectors.toSet());
    }

    public int nodes() {
        return file.nodes;
    }

    /** The name that key-value stores and logs have for {@link #nodes}. */
    public int clusterSize() {
        return nodes();
    }

    @Override
    public List<String> ports() {
        return file.ports;
    }

    @Override
    public List<String> peerPorts() {
        return file.peerPorts;
    }

    @Override
    public boolean refusesRoot() {
        return file.refusesRoot;
    }

    @Override
    public FaultModel faultModel(Place node) {
        if (!file.asksRestored) return file.faultModel;
        return file.faultModel.restoredWhen(
                address -> new ProgramClient(this, address).call("restored").flag("restored"));
    }

    @Override
    public List<String> command(Place node, List<Integer> members) throws IOException {
        if (!file.has("command"))
            throw new UsageError(file.path.getFileName() + " has no command, and no --at names nodes that run");
        var placeholders = new Placeholders(file, node, members);
        for (var entry : file.map("files").entrySet())
            DriverValues.writeFile(node.folder().resolve(entry.getKey()), placeholders.fill(entry.getValue()));
        membersOfNode.put(node.id(), members);
        return line("command", placeholders);
    }

    @Override
    public List<String> restartCommand(Place node, List<Integer> members) {
        return line("restart-command", new Placeholders(file, node, members));
    }

    private List<String> line(String key, Placeholders placeholders) {
        List<String> words = new ArrayList<>(file.command(key));
        words.replaceAll(placeholders::fill);
        if (!words.isEmpty()) words.set(0, placeholders.node().program(words.getFirst()));
        return words;
    }

    @Override
    public Map<String, String> environment(Place node) {
        var placeholders = new Placeholders(file, node, membersOfNode.getOrDefault(node.id(), List.of()));
        Map<String, String> variables = new LinkedHashMap<>(file.map("env"));
        variables.replaceAll((_, value) -> placeholders.fill(value));
        return variables;
    }

    /** Throws unless the URL of {@code ready}, if there is one, answers with 2xx. */
    void requireReady(Place node) throws IOException {
        if (!file.has("ready")) return;
        String url = new Placeholders(file, node, List.of()).fill(file.text("ready"));
        var connection = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setInstanceFollowRedirects(false);
        try {
            if (connection.getResponseCode() / 100 != 2)
                throw new IOException(url + " answers " + connection.getResponseCode());
        } finally {
            connection.disconnect();
        }
    }

    /** A node of a server without leaders serves when its first port takes a connection. */
    @Override
    public Told tell(Place node) throws Exception {
        requireReady(node);
        boolean namesLeaders = this instanceof KeyValueServer || this instanceof LogServer || has("leader");
        if (!namesLeaders) {
            new Socket(node.hostOf(ports().getFirst()), node.portOf(ports().getFirst())).close();
            return Told.noLeader();
        }
        Reply status = new ProgramClient(this, node).call("status");
        Told told = status.has("leader") && status.number("leader") > 0
                ? Told.leader(Math.toIntExact(status.number("leader")))
                : Told.noLeader();
        if (status.has("term")) told = told.inTerm(Math.toIntExact(status.number("term")));
        return status.has("applied") ? told.applied(status.number("applied")) : told;
    }

    @Override
    public void afterStart(Place node, List<Integer> members) throws Exception {
        if (has("join"))
            new ProgramClient(this, node)
                    .call(
                            "join",
                            Map.of(
                                    "members",
                                    members.stream()
                                            .map(id -> member(node, node.member(id)))
                                            .toList()));
    }

    @Override
    public void compact(Place node) throws Exception {
        new ProgramClient(this, node).call("compact");
    }

    @Override
    public void transferLeadership(Place leader, Place successor) throws Exception {
        about(successor, "transfer-leader", leader);
    }

    void about(Place other, String operation, Place via) throws Exception {
        new ProgramClient(this, via).call(operation, Map.of("member", member(via, other)));
    }

    private Map<String, Object> member(Place via, Place other) {
        Map<String, Object> fields = new LinkedHashMap<>(Map.of("id", other.id()));
        file.ports.forEach(port -> fields.put(port, other.at(port)));
        file.peerPorts.forEach(port -> fields.put(port, via.peer(other.id(), port)));
        return fields;
    }
}
