package kit;

import http.Tamper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kit.cli.GivenFlags;
import kit.cli.OptionUsage;
import kit.cli.TamperName;
import kit.cli.TargetValidator;
import kit.text.Secrets;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/**
 * The options that every case and the runner accept (docs/reference/runner.md#options-and-environment). A value comes from the flag,
 * else from the profile's environment variable, else from the case.
 */
public final class Options {
    private static final int DEFAULT_LIMIT_SECONDS = 120;

    @Option(names = "--binary", paramLabel = "FILE", description = "the program under test: an executable, or a script such as reference/rimio.java")
    Path binary;
    @Option(names = "--driver", paramLabel = "FILE", description = "the driver that starts and talks to your own server; --binary is the program that it starts (docs/server.md)")
    Path driver;
    @Option(names = "--profile", paramLabel = "NAME", description = "rimio, rimio-server or amberio (default: ${DEFAULT-VALUE}); seed: random runs of up to two kills", defaultValue = "rimio")
    String profile;
    @Option(names = "--target", paramLabel = "NAME[@VERSION]", description = "the server to test, such as etcd or postgres@12.3.0; its known deviations are in expected/NAME.yaml")
    String target;
    @Option(names = "--redis-url", paramLabel = "URL", description = "Redis to use (default: 127.0.0.1:6379 if it answers and is nearly empty, else an embedded one)")
    String redisUrl;
    @Option(names = "--s3-endpoint", paramLabel = "URL", description = "S3 server for archives or storage, with --include-s3 (default: an embedded one)")
    String s3Endpoint;
    @Option(names = "--s3-bucket", paramLabel = "NAME", description = "an existing bucket of that S3 server")
    String s3Bucket;
    @Option(names = "--s3-region", paramLabel = "NAME", description = "its region (default: us-east-1)")
    String s3Region;
    @Option(names = "--s3-access-key", paramLabel = "ID", description = "access key of that S3 server")
    String s3AccessKey;
    @Option(names = "--s3-secret-key", paramLabel = "KEY", description = "its secret key; the environment variable keeps it out of the process list")
    String s3SecretKey;
    @Option(names = "--minio-binary", paramLabel = "FILE", description = "MinIO binary for pipeline storage, one process per case (default: S3Proxy)")
    Path minioBinary;
    @Option(names = "--etcd-endpoints", paramLabel = "HOST:PORT", split = ",", description = "etcd to use (default: the etcd on the PATH, one per case)")
    List<String> etcdEndpoints = new ArrayList<>();
    @Option(names = "--nodes", paramLabel = "N", description = "nodes per cluster; 1 skips what needs peers")
    Integer nodes;
    @Option(names = "--base-port", paramLabel = "PORT", description = "node i listens on PORT+i-1 (default: free ports from the system)", defaultValue = "0")
    int basePort;
    @Option(names = "--min-write-replicas", paramLabel = "N", description = "write quorum of clusters with several nodes")
    Integer minWriteReplicas;
    @Option(names = "--total-slots", paramLabel = "N", description = "slots per cluster, unless the case is about them")
    Integer totalSlots;
    @Option(names = "--api-prefix", paramLabel = "PATH", description = "prefix of the native API (default: the profile's)")
    String apiPrefix;
    @Option(names = "--internal-prefix", paramLabel = "PATH", description = "prefix of the node-to-node API (default: the profile's)")
    String internalPrefix;
    @Option(names = "--fetchbox-cmd", paramLabel = "COMMAND", description = "pipeline under test: a command with {config} and {address} (FETCHBOX_CMD; default: the reference server)")
    String fetchboxCmd;
    @Option(names = "--time-scale", paramLabel = "FACTOR", description = "multiplies every time limit of a cluster, and the deadlines of its cases (default: ${DEFAULT-VALUE})", defaultValue = "1")
    double timeScale;
    @Option(names = "--max-nodes", paramLabel = "N", description = "skip cases of a replicated log or key-value cluster that need more nodes (default: ${DEFAULT-VALUE})", defaultValue = "5")
    int maxNodes;
    @Option(names = "--base-http-port", paramLabel = "PORT", description = "node i of a key-value cluster serves HTTP at PORT+i-1 (default: free ports); replicated logs ignore it", defaultValue = "0")
    int baseHttpPort;
    @Option(names = "--chronik-binary", paramLabel = "FILE", description = "chronik-server for the log cases; implies --target chronik (CHRONIK_BIN)")
    Path chronikBinary;
    @Option(names = "--keep-artifacts", description = "keep the data folders of a case that passed, too")
    boolean keepArtifacts;
    @Option(names = "--keep-running", description = "keep the servers running after the verdict and print their addresses; Enter or Ctrl-C stops them")
    boolean keepRunning;
    @Option(names = "--pause-on-failure",
        description = "open JShell on the live cluster at the first failure of a case")
    boolean pauseOnFailure;
    @Option(names = "--build-if-missing",
        description = "build the project's target/release/NAME with cargo if it is missing")
    boolean buildIfMissing;
    @Option(names = "--seed", paramLabel = "LONG", description = "seed for all random choices (default: random, and printed)")
    Long seed;
    @Option(names = "--timeout", paramLabel = "SECONDS", description = "timeout per case (default: the case's own, else 120)")
    Integer timeoutSeconds;
    @Option(names = "--defect", paramLabel = "NAME", description = "start the reference server with this seeded defect")
    List<String> defects = new ArrayList<>();
    @Option(names = "--tamper", paramLabel = "KIND", description = "corrupt every response, to verify that checks can fail: ${COMPLETION-CANDIDATES}", converter = TamperName.class, completionCandidates = TamperName.class)
    Tamper tamper;
    @Option(names = "--tlc-jar", paramLabel = "FILE", description = "TLC jar to use (TLA2TOOLS_JAR)")
    Path tlcJar;
    @Option(names = "--toxiproxy-bin", paramLabel = "FILE",
        description = "Toxiproxy to start for link faults (TOXIPROXY_BIN); default: embedded, the built-in proxies")
    String toxiproxyBin;
    @Option(names = "--include-s3", description = "enable cases that archive to an external S3 server")
    boolean includeS3;
    @Option(names = "--include-rfc0008", description = "enable cases that join by registry URL or test draft features")
    boolean includeRfc0008;
    @Option(names = "--integration", description = "enable cases that kill pipeline components")
    boolean integration;
    @Option(names = "--slow", description = "enable cases that take longer than a minute")
    boolean slow;
    @Option(names = "--include-random", description = "enable random searches of bundled products, which may find their bugs")
    boolean includeRandom;
    @Option(names = Gate.OPEN_ALL, description = "open all gates")
    boolean includeAll;
    @Mixin AtOptions at = new AtOptions();
    @Mixin LogOptions log = new LogOptions();
    @Mixin HuntOptions hunt = new HuntOptions();
    @Mixin SimulationOptions simulation = new SimulationOptions();
    @Mixin KvOptions kv = new KvOptions();
    @Mixin LoadOptions load = new LoadOptions();
    @Mixin IngestOptions ingest = new IngestOptions();
    @Option(names = "--iggy", paramLabel = "ADDRESS", description = "an Apache Iggy for the log of pipelines, such as tcp://127.0.0.1:8090 or iggy://user:password@host:port (IGGY_ADDR; default: a Kafka, one per case)")
    String iggy;
    @Option(names = "--iggy-binary", paramLabel = "FILE", description = "an iggy-server for the log of pipelines, one process per case (IGGY_BINARY)")
    Path iggyBinary;
    @Option(names = "--run-folder", hidden = true, description = "folder of the run, given by the runner")
    Path runFolder;

    private Map<String, String> environment = System.getenv();
    /** The driver file of each target name, kept because a look for systems reads the kit's jar. */
    private final Map<String, Optional<Path>> drivers = new ConcurrentHashMap<>();
    private GivenFlags given = GivenFlags.NONE;
    private final Map<String, Object> own = new TreeMap<>();
    /** Whose program {@link #binary} is, where cases of several systems run; else null. */
    private String binaryOf;
    private final OptionUsage usage = new OptionUsage();

    /** Only reads from now on count as uses: earlier ones validated the command line. */
    void trackUsage() {
        usage.clear();
        log.usage = usage;
        hunt.usage = usage;
        kv.usage = usage;
        load.usage = usage;
    }

    void markUsed(String flag) { usage.mark(flag); }

    Set<String> usedFlags() { return new TreeSet<>(given.names().stream().filter(usage::wasRead).toList()); }

    /** The given flags that are not among those which cases have used. */
    public List<String> unusedFlags(Set<String> used) {
        return given.names().stream().filter(flag -> OptionUsage.isTracked(flag) && !used.contains(flag)).toList();
    }

    /** A line for the console that names the {@link #unusedFlags}. */
    public Optional<String> unusedFlagsWarning(Set<String> used) {
        return Optional.of(unusedFlags(used)).filter(flags -> !flags.isEmpty())
            .map(flags -> "Ignored: " + String.join(", ", flags) + " (not used by any selected case on this target)");
    }

    /** A sentence about the unused flags that name a program or release. Such a run has tested something else. */
    public Optional<String> untestedProgram(Set<String> used) {
        return Optional.of(unusedFlags(used).stream().filter(OptionUsage::namesProgram).toList()).filter(flags -> !flags.isEmpty())
            .map(flags -> "What " + String.join(" or ", flags) + " names was not tested: no selected case uses it on this target.");
    }

    /** Lets a command line of these options take those of a system, too. */
    public void takeOwnOf(TestedSystem system, CommandSpec line) {
        system.ownOptions().ifPresent(options -> {
            own.put(system.name(), options);
            line.addMixin(system.name(), CommandSpec.forAnnotatedObject(options));
        });
    }

    /** The options that a system has for itself, as its {@link TestedSystem#ownOptions} made them. */
    public <T> T own(Class<T> type) { return ownIfTaken(type).orElseThrow(); }

    /** As {@link #own}; nothing where the command line was not told to take them. */
    public <T> Optional<T> ownIfTaken(Class<T> type) {
        return own.values().stream().filter(type::isInstance).map(type::cast).findFirst().map(usage::readAll);
    }

    /** The flags of the command line, to print them; see {@link #given}. */
    public List<String> flagsGiven() { return given.all(); }

    /** Those that concern a case, to hand them on. */
    public List<String> flagsGiven(Header header) { return given.of(header, binaryOf != null && !binaryOf.equals(header.system())); }

    /** Remembers which of these options the command line gave, as words of another command line. */
    public void given(ParseResult parsed, List<String> except) { given = GivenFlags.of(parsed, own, except); }

    /** Throws a {@link UsageError} for a flag that needs {@code --simulate}, or conflicts with it. */
    public void validateSimulation() { simulation.validate(given.names()); }

    /** The given flags without these, sorted by name. */
    public List<String> sortedFlagsWithout(List<String> except) { return given.sortedWithout(except); }

    /** The options of this case by its command line; a wrong one is a {@link UsageError}. */
    public static Options parse(Header header, String... words) { return CommandLineStart.parse(header, words); }

    public Optional<Path> binary() { return Optional.ofNullable(usage.read("--binary", binary)); }

    /** As given, for the check of a driver. It does not count as used by a case. */
    public Optional<Path> binaryGiven() { return Optional.ofNullable(binary); }

    /** The file that starts and asks a server of one's own, or the one that {@code --target} stands for. */
    public Optional<Path> driver() { return Optional.ofNullable(driver).or(this::driverOfTarget); }

    /** Whether {@code --driver} was given. */
    public boolean hasOwnDriver() { return driver != null; }

    /** The name in {@code --target NAME@VERSION}, as it was typed. */
    public Optional<String> targetName() { return Optional.ofNullable(target).map(t -> t.replaceFirst("@.*", "")); }

    private Optional<Path> driverOfTarget() {
        if (target == null || driver != null) return Optional.empty();
        return drivers.computeIfAbsent(targetName().orElseThrow(), name -> TestedSystems.all().stream()
            .flatMap(system -> system.driverOf(name).stream()).findFirst());
    }

    private static String nameOf(Path driver) { return driver.getFileName().toString().replaceFirst("\\.java$", ""); }

    /** The nodes of a server that runs already; none without {@code --at}. */
    public List<At> at() { return at.nodes(); }

    /** Where the nodes run; empty without {@code --on}. */
    public Optional<On> on() { return Optional.ofNullable(at.on).map(word -> On.parse(word, at.yes)); }

    public NetworkChoice network() { return usage.read("--network", at.network); }

    public boolean fuse() { return usage.read("--fuse", at.fuse); }

    /** The value of a variable that a driver needs; no log or report shows it. */
    public String secret(String variable) {
        String value = environment(variable).orElseThrow(() -> new UsageError(
            "the case or its driver needs the variable " + variable + ": set it with export " + variable + "=…"));
        Secrets.declare(variable, value);
        return value;
    }

    /** The program of {@code --binary} for cases of this system. */
    public Optional<Path> binary(TestedSystem system) { return binary().filter(b -> binaryOf == null || binaryOf.equals(system.name())); }

    /** Of several systems, whose program the binary is. */
    public void binaryIsOf(String system) { binaryOf = system; }

    /** Whether nothing but {@code --target} keeps cases from testing a program of the user's project. */
    public boolean namesNoServer() { return binary == null && driver == null && at().isEmpty() && defects.isEmpty(); }

    public boolean isGiven(String flag) { return given.names().contains(flag); }

    /** Sets an option for the cases of one system, as if it had been given. */
    public void assume(TestedSystem system, String flag, Object value) {
        CommandSpec.forAnnotatedObject(this).findOption(flag).setValue(value);
        if (flag.equals("--binary")) binaryOf = system.name();
        given = given.assuming(system.name(), flag, value.toString());
    }

    /** This flag has done its work before the cases start, and is not handed on. */
    public void settle(String flag) { given = given.without(flag); }

    /** The programs and other files that options or their variables name as input, by their flags. */
    public Map<String, Path> inputFiles() {
        Map<String, Optional<Path>> all = Map.of("--binary", binary(), "--old-binary", olderBinary(),
            "--chronik-binary", chronikBinary(), "--ferrium-binary", ferriumBinary(), "--etcd-binary", kv.etcdBinary(),
            "--minio-binary", minioBinary(), "--iggy-binary", iggyBinary(), "--tlc-jar", tlcJar(),
            "--toxiproxy-bin", toxiproxyBin().filter(word -> !word.equals("embedded")).map(Path::of),
            "--schedule", log.schedule());
        Map<String, Path> named = new TreeMap<>();
        all.forEach((flag, file) -> file.ifPresent(it -> named.put(flag, it)));
        return named;
    }

    public String profile() { return usage.read("--profile", profile); }

    /** What {@code --target} names, without a version, or else the file of {@code --driver}. */
    public Optional<String> targetGiven() {
        return targetName().filter(_ -> driverOfTarget().isEmpty()).or(() -> driver().map(Options::nameOf));
    }

    /** The version in {@code --target NAME@VERSION}. */
    public Optional<String> targetVersion() { return versions().stream().reduce((older, newer) -> newer); }

    /** The older one in {@code --target NAME@OLD,NEW}. */
    public Optional<String> olderVersion() { return Optional.of(versions()).filter(all -> all.size() > 1).map(List::getFirst); }

    private List<String> versions() { return target == null || !target.contains("@") ? List.of() : List.of(target.substring(target.indexOf('@') + 1).split(",")); }

    /** The program before that of {@code --binary}. */
    public Optional<Path> olderBinary() { return Optional.ofNullable(usage.read("--old-binary", at.olderBinary)); }

    /** Name of the ledger of known deviations: expected/NAME.yaml. */
    public String target() { return targetGiven().orElseGet(() -> binary == null || binary.toString().endsWith(".java") ? TestedSystem.REFERENCE : profile); }

    /** The same for a case, whose system may have targets of its own: Kafka for a replicated log, unless another is named. */
    public String target(Header header) { return TestedSystems.of(header).map(system -> system.target(this)).orElseGet(this::target); }

    /** @throws UsageError when a case cannot judge what {@code --target} or {@code --binary} names: it would judge something else, and say nothing of it */
    void requireJudgedBy(Header header, Repository repository) { TestedSystems.of(header).ifPresent(system -> new TargetValidator(this, repository).require(system)); }

    public Optional<String> redisUrl() {
        return Optional.ofNullable(usage.read("--redis-url", redisUrl)).or(() -> fromEnvironment("REDIS_URL"));
    }

    public Optional<Path> minioBinary() { return Optional.ofNullable(usage.read("--minio-binary", minioBinary)); }

    public Optional<String> s3Endpoint() {
        return Optional.ofNullable(usage.read("--s3-endpoint", s3Endpoint)).or(() -> fromEnvironment("S3_ENDPOINT"));
    }

    public Optional<String> s3Bucket() {
        return Optional.ofNullable(usage.read("--s3-bucket", s3Bucket)).or(() -> fromEnvironment("S3_BUCKET"));
    }

    public Optional<String> s3Region() {
        return Optional.ofNullable(usage.read("--s3-region", s3Region)).or(() -> fromEnvironment("S3_REGION"));
    }

    public Optional<String> s3AccessKey() {
        return Optional.ofNullable(usage.read("--s3-access-key", s3AccessKey))
            .or(() -> fromEnvironment("S3_ACCESS_KEY_ID"));
    }

    public Optional<String> s3SecretKey() {
        return Optional.ofNullable(usage.read("--s3-secret-key", s3SecretKey))
            .or(() -> fromEnvironment("S3_SECRET_ACCESS_KEY"));
    }

    /** What no log or report may show, by flag or variable: the S3 key, and what is secret in the URLs of servers. */
    public List<String> secrets() {
        var urls = Stream.of(at.addresses.stream(), redisUrl().stream(), iggy().stream()).flatMap(each -> each);
        return Stream.concat(s3SecretKey().stream(), urls.map(Secrets::of).flatMap(List::stream)).toList();
    }

    /** Client addresses of one etcd cluster; empty without the flag and its variable. */
    public List<String> etcdEndpoints() {
        return usage.read("--etcd-endpoints", etcdEndpoints).isEmpty()
            ? fromEnvironment("ETCD_ENDPOINTS").map(e -> List.of(e.split(","))).orElse(List.of()) : etcdEndpoints;
    }

    /** The wanted number of nodes, whichever it is, or the usual one. */
    public int nodesOr(int usual) { return usage.read("--nodes", nodes) == null ? usual : nodes; }

    /** As given, for the check of a driver. It does not count as used by a case. */
    public Optional<Integer> nodesGiven() { return Optional.ofNullable(nodes); }

    /** The wanted number of nodes, never fewer than the case needs. */
    public int nodes(int needed) {
        usage.mark("--nodes");
        if (nodes != null && nodes == 1 && needed > 1) throw new Skipped(Skipped.NEEDS_PEERS);
        if (nodes != null && nodes < needed) throw new UsageError("--nodes " + nodes + ": this case needs at least " + needed);
        return nodes == null ? needed : nodes;
    }

    public int basePort() { return usage.read("--base-port", basePort); }

    public Optional<Integer> minWriteReplicas() {
        return Optional.ofNullable(usage.read("--min-write-replicas", minWriteReplicas));
    }

    public Optional<Integer> totalSlots() { return Optional.ofNullable(usage.read("--total-slots", totalSlots)); }

    public Optional<String> apiPrefix() {
        return Optional.ofNullable(usage.read("--api-prefix", apiPrefix)).or(() -> fromEnvironment("API_PREFIX"));
    }

    public Optional<String> internalPrefix() {
        return Optional.ofNullable(usage.read("--internal-prefix", internalPrefix))
            .or(() -> fromEnvironment("INTERNAL_PREFIX"));
    }

    /** The words of a program with the places {config} and {address}. */
    public Optional<String> fetchboxCmd() {
        return Optional.ofNullable(usage.read("--fetchbox-cmd", fetchboxCmd)).or(() -> environment("FETCHBOX_CMD"));
    }

    /** A real ferrium-server. */
    public Optional<Path> ferriumBinary() {
        return Optional.ofNullable(usage.read("--ferrium-binary", kv.ferriumBinary))
            .or(() -> environment("FERRIUM_BINARY").map(Path::of));
    }

    public double timeScale() { return usage.read("--time-scale", timeScale); }

    /** The timeout of a request. {@code --time-scale} only lengthens it. */
    public Duration requestTimeout(Duration usual) {
        return Duration.ofMillis(Math.round(usual.toMillis() * Math.max(1, timeScale())));
    }

    public int maxNodes() { return usage.read("--max-nodes", maxNodes); }

    /** 0 for free ports. */
    public int baseHttpPort() { return usage.read("--base-http-port", baseHttpPort); }

    public Optional<Path> chronikBinary() {
        return Optional.ofNullable(usage.read("--chronik-binary", chronikBinary))
            .or(() -> environment("CHRONIK_BIN").map(Path::of));
    }

    public boolean keepArtifacts() { return keepArtifacts; }

    public boolean keepRunning() { return keepRunning; }

    public boolean pauseOnFailure() { return pauseOnFailure; }

    public boolean buildIfMissing() { return usage.read("--build-if-missing", buildIfMissing); }

    public Optional<Long> seed() { return Optional.ofNullable(seed); }

    /** Without {@code --seed}, each call draws another one. */
    public long seedOrRandom() { return seed().orElseGet(() -> new SplittableRandom().nextLong(1L << 32)); }

    public Optional<Integer> timeoutSeconds() { return Optional.ofNullable(timeoutSeconds); }

    /** How long a case may take: {@code --timeout}, else the header's {@code //TIMEOUT}, else two minutes; and what {@code --duration-seconds} asks for, once or for each rate that is tried. */
    public Duration limit(Header header) {
        long seconds = timeoutSeconds().or(() -> header.timeoutSeconds().map(own -> (int) Math.ceil(own * timeScale))).orElse(DEFAULT_LIMIT_SECONDS);
        return Duration.ofSeconds(seconds).plusMillis(Math.round(1000 * load.additionalSeconds()))
            .plus(timeoutSeconds == null ? log.additionalTime() : Duration.ZERO);
    }

    public Optional<Path> tlcJar() {
        return Optional.ofNullable(usage.read("--tlc-jar", tlcJar))
            .or(() -> environment("TLA2TOOLS_JAR").map(Path::of));
    }

    /** A file, or the word {@code embedded}. */
    public Optional<String> toxiproxyBin() {
        return Optional.ofNullable(usage.read("--toxiproxy-bin", toxiproxyBin)).or(() -> environment("TOXIPROXY_BIN"));
    }

    public Optional<Tamper> tamper() { return Optional.ofNullable(tamper); }

    /** Whether the server or its answers are falsified on purpose. */
    public boolean plantsDefects() { return !defects.isEmpty() || tamper != null; }

    public List<String> defects() { return usage.read("--defect", defects); }

    /** Of a replicated log. */
    public LogOptions log() { return log; }

    public HuntOptions hunt() { return hunt; }

    public SimulationOptions simulation() { return simulation; }

    /** Of a key-value cluster. */
    public KvOptions kv() { return kv; }

    public LoadOptions load() { return load; }

    /** Of a load on a pipeline. */
    public IngestOptions ingest() { return usage.readAll(ingest); }

    /** An Apache Iggy that is there; whoever names a program by a flag does not mean the variable. */
    public Optional<String> iggy() {
        return Optional.ofNullable(usage.read("--iggy", iggy))
            .or(() -> iggyBinary == null ? environment("IGGY_ADDR") : Optional.empty());
    }

    /** An iggy-server to start; whoever names one that is there by a flag does not mean the variable. */
    public Optional<Path> iggyBinary() {
        return Optional.ofNullable(usage.read("--iggy-binary", iggyBinary))
            .or(() -> iggy == null ? environment("IGGY_BINARY").map(Path::of) : Optional.empty());
    }

    public Optional<Path> runFolder() { return Optional.ofNullable(runFolder); }

    public Set<String> gates() {
        Set<String> open = new HashSet<>();
        if (includeS3) open.add(Gate.S3.name());
        if (includeRfc0008) open.add(Gate.RFC0008.name());
        if (slow) open.add(Gate.SLOW.name());
        if (load.findMax) open.add(Gate.FIND_MAX.name());
        if (integration) open.add(Gate.INTEGRATION.name());
        if (includeRandom) open.add(Gate.RANDOM.name());
        if (includeAll) Gate.ALL.forEach(gate -> open.add(gate.name()));
        return open;
    }

    /** Whether the user has chosen the product, release or build to test. */
    boolean namesProduct() {
        return targetGiven().isPresent() || !at().isEmpty() || given.names().stream().anyMatch(OptionUsage::namesProgram);
    }

    /** Prefix of the profile's environment variables; upper case with an underscore at its end. */
    public String environmentPrefix() { return profile.equals("amberio") ? "AMBERIO_" : "RIMIO_"; }

    public Optional<String> environment(String variable) { return Optional.ofNullable(environment.get(variable)).filter(v -> !v.isBlank()); }

    /** For tests: look variables up in this map in place of the process environment. */
    public Options withEnvironment(Map<String, String> variables) {
        environment = Map.copyOf(variables);
        return this;
    }

    private Optional<String> fromEnvironment(String suffix) { return environment(environmentPrefix() + suffix); }
}
