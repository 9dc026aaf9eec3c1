package systems.rimio;

import cluster.Node;
import cluster.OlderRelease;
import cluster.Wait;
import fault.BreakableNode;
import fault.Injected;
import fault.ServerOutage;
import http.Http;
import http.Listener;
import http.Relay;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Case;
import kit.SetupError;
import kit.Unchecked;
import software.amazon.awssdk.services.s3.S3Client;
import systems.s3.S3Bucket;
import systems.s3.S3Sdk;

/** One node of the object store: its process, its three APIs and its disk. */
public final class RimioNode extends BreakableNode {
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(15);
    private static final Duration INIT_LIMIT = Duration.ofSeconds(20);
    private static final Duration RUN_LIMIT = Duration.ofSeconds(8);
    /** What a server says that was let in: no need to wait whether it ends. */
    private static final Pattern JOINED = Pattern.compile("(?i)join succeeded");
    private static final Duration START_LIMIT = Duration.ofSeconds(45);

    private final Profile profile;
    private final RimioConfig.Member member;
    private final Path configFile;
    private final UnaryOperator<List<String>> line;
    private final Optional<Relay> relay;
    private Http http;
    private Http probe;
    /** Made when it is first asked for, which costs a second. */
    private S3Sdk sdk;

    /** @param relay by which the other nodes reach it; @param line makes a whole command line of the arguments of the server's program */
    RimioNode(Case c, Profile profile, Node process, RimioConfig.Member member, Path configFile, UnaryOperator<List<String>> line, Optional<Relay> relay) {
        super(c, process);
        this.relay = relay;
        this.profile = profile;
        this.member = member;
        this.configFile = configFile;
        this.line = line;
        process.answersCurl(() -> "-i " + httpUrl("/health"));
        connect();
    }

    public String id() { return member.id(); }

    public String address() { return member.address(); }

    public boolean isAlive() { return process.isAlive(); }

    /** TCP ports on which its process listens; {@link kit.Skipped} where the system does not tell. */
    public Set<Integer> listeningPorts() { return process.listeningPorts(); }

    List<String> whereabouts() { return Stream.concat(process.whereabouts().stream(), Stream.of("    data " + member.disk())).toList(); }

    /** Rewrites this node's own configuration file; it counts from the next start on. */
    public void configure(RimioConfig config) {
        write(configFile, config.yaml(id()));
    }

    private static void write(Path file, String text) { Unchecked.run(() -> Files.writeString(file, text)); }

    /** Runs the program with {@code --init} to its end. Returns the exit code. */
    public int init() {
        int exitCode = process.runOnce(line.apply(profile.arguments(configFile.toString(), id(), true)), INIT_LIMIT);
        if (exitCode == 0) c.served(); // it works here, and the disk is as it left it
        return exitCode;
    }

    /** What came of a start that should be refused: "exit N", or "serves" when it answers {@code /health} nevertheless. */
    public String refusedStart() {
        String outcome = tryStart();
        process.stop();
        return outcome;
    }

    /** Starts the process. What came of it: "serves" when it answers {@code /health} by its id, or "exit N". */
    public String tryStart() {
        launch();
        return startOutcome();
    }

    /** Starts the process, which need not serve: "runs on" when it is still there after that time, or "exit N". */
    public String launchFor(Duration time) {
        launch();
        String outcome = c.settingUp(() -> process.runsFor(time) ? "runs on" : "exit " + process.exitCode());
        if (!process.isAlive()) process.stop(); // it has been seen to end: no surprise at the case's end
        return outcome;
    }

    private String startOutcome() {
        return c.settingUp(() -> Wait.until(id() + " ends or serves", START_LIMIT, process::late, () -> {
            if (!process.isAlive()) {
                process.stop(); // it has been seen to end: no surprise at the case's end
                return Wait.Seen.done("exit " + process.exitCode());
            }
            if (!answers()) return Wait.Seen.notYet("running, not serving");
            isBack();
            return Wait.Seen.done("serves");
        }));
    }

    /** Starts the process by {@code join} in place of {@code start}. What came of it: "serves" or "exit N". */
    public String startByJoin(String registryUrl, String... options) {
        connect();
        process.start(line.apply(joinWords(registryUrl, options)), folder());
        return startOutcome();
    }

    /** Runs {@code join} for this node's id to its end, whether the node is running or not. */
    public Node.Ended join(String registryUrl, String... options) { return run(joinWords(registryUrl, options).toArray(String[]::new)); }

    private List<String> joinWords(String registryUrl, String... options) { return Stream.concat(Stream.of("join", registryUrl, "--node", id()), Stream.of(options)).toList(); }

    /** Runs the server's program with these arguments to its end, in this node's folder. */
    public Node.Ended run(String... arguments) { return process.hear(line.apply(List.of(arguments)), folder(), RUN_LIMIT, JOINED); }

    /** Runs {@code start} for this node's id once more, beside the running one. */
    public Node.Ended startAgain() { return run(profile.arguments(configFile.toString(), id(), false).toArray(String[]::new)); }

    /** Lets a {@code config.yaml} lie in the folder where this node's commands run: what is read without being named. */
    public void leaveLocalFile(RimioConfig config) { write(folder().resolve("config.yaml"), config.yaml(id())); }

    /** As {@link #leaveLocalFile}, with a text that is no configuration. */
    public void leaveBrokenLocalFile() { write(folder().resolve("config.yaml"), "registry: [broken\n"); }

    private Path folder() { return member.disk().getParent(); }

    /** Starts the process and does not wait: for nodes that need each other to become ready. */
    @Override public void launch() {
        if (runs()) kill();
        connect();
        process.start();
    }

    /** Starts the process and waits until it answers {@code /health}. */
    public void start() {
        launch();
        awaitAnswer(START_LIMIT);
    }

    /** Whether {@code /health} answers by this node's id; a port that the node has not bound yet may be a stranger's. */
    @Override protected boolean answers() {
        return probe.get("/health").attempt().filter(r -> r.status() == 200 && r.text("node_id").equals(id()))
            .isPresent();
    }

    /** A new process answers: the fault that took the old one is undone. */
    @Override public void isBack() {
        c.served();
        super.isBack();
    }

    /** SIGTERM; undone by a start. */
    public void stop() { stopWithin(Node.STOP_LIMIT); }

    /** Ends it in good order, and starts it again as the release that is judged, with the same data; it may not answer yet. Of a cluster {@link Rimio#upgradable}. */
    @Override public void upgrade() { upgrade(Node.STOP_LIMIT, () -> OlderRelease.programOf(process)); }

    /** As {@link #upgrade}, back to the release before. */
    @Override public void downgrade() { downgrade(Node.STOP_LIMIT, () -> OlderRelease.programOf(process)); }

    /** The relay by which the other nodes reach this one. */
    public Relay relay() { return relay.orElseThrow(() -> new SetupError("only Rimio.relayed() gives nodes a relay")); }

    /** Answers the other nodes with this status, until that is undone, and serves everybody else. Of a cluster {@link Rimio#relayed}. */
    public Injected answersErrors(int status) {
        return new ServerOutage(id() + " for the other nodes", () -> relay().refuse(status), relay()::passOn, () -> {
            try (var other = new Http(id(), relay().url(), REQUEST_LIMIT, Listener.NONE)) {
                int health = other.get("/health").send().status();
                return health == 200 ? "PONG" : "status " + health;
            }
        }).in(c);
    }

    /** The native API. */
    public NativeApi blobs() { return blobsBy(http); }

    /** The native API, asked by a client that waits no longer than this. */
    public NativeApi blobsWithin(Duration patience) { return blobsBy(http.within(patience)); }

    private NativeApi blobsBy(Http client) { return new NativeApi(client, profile, c.options().apiPrefix().orElse(Profile.NATIVE_PREFIX)); }

    /** The node-to-node API. */
    public InternalApi internal() { return new InternalApi(http, profile, c.options().internalPrefix().orElse(Profile.INTERNAL_PREFIX)); }

    /** The S3 gateway. */
    public S3Api s3() { return new S3Api(http); }

    /** The S3 gateway as an ordinary client sees it: an AWS SDK with its default settings. */
    public S3Sdk sdk() {
        if (sdk == null) sdk = newSdk();
        return sdk;
    }

    /** The AWS SDK's own client for this node. It outlasts restarts, and is closed at the end of the case. */
    public S3Client s3Client() { return c.closeAtEnd(newSdk()).client(); }

    private S3Sdk newSdk() {
        return new S3Sdk(id(), new S3Bucket(httpUrl(""), "", "us-east-1", "any", "unchecked"), c.trail());
    }

    /** This replica of a slot as its heal routes tell it. */
    public HealingView healing(int slot) { return new HealingView(internal(), slot); }

    /** Plain requests to this node. */
    public Http http() { return http; }

    /** Requests that only look whether the node is there; they do not show in the log of the case. */
    Http probe() { return probe; }

    /** What the node keeps on its disk. */
    public SlotDisk disk() { return new SlotDisk(c, member.disk()); }

    /** The marker folder that init makes. */
    public Path marker() { return member.disk().resolve(profile.markerFolder()); }

    /** New connections for a new process: an old one may still be half open. */
    private void connect() {
        closeClients();
        http = new Http(id(), "http://" + address(), REQUEST_LIMIT, c.trail());
        probe = new Http(id(), "http://" + address(), Duration.ofSeconds(5), Listener.NONE);
    }

    /** Ends what this node has open. */
    void closeClients() {
        if (http != null) http.close();
        if (probe != null) probe.close();
        if (sdk != null) sdk.close();
        sdk = null;
    }

    @Override public String toString() { return id(); }
}
