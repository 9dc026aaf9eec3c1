package cluster;

import com.google.common.base.Suppliers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Counterexample;
import kit.Result.NodeState;
import kit.Running;
import kit.SetupError;
import kit.Skipped;
import kit.Symptom;
import kit.Trail;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.os.BootId;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;
import kit.os.Sockets;
import kit.simulated.Simulator;
import probe.NodeProbe;
import trace.TraceListener;
import trace.TracedProcess;

/** One server process of a cluster: it can be started, stopped, killed, paused and started again, always on the same ports. */
public class Node implements AutoCloseable, Running, Wait.Server {
    /** After which a node that was told to end is killed. */
    public static final Duration STOP_LIMIT = Duration.ofSeconds(6);
    /** Begins the last line of a log that was fetched from a host; a number follows. */
    public static final String AHEAD = "casebook: milliseconds by which the clock of this host is ahead: ";
    private static final Pattern NEVER = Pattern.compile("(?!)");
    private static final int FEW_LINES = 5;
    private static final String ENDED = "exit ";
    private static final String RUNS_ON = "runs on";

    private final String id;
    private final List<Port> ports;
    private volatile List<String> command;
    private volatile List<String> restartCommand;
    private final List<Runnable> beforeStart = new CopyOnWriteArrayList<>();
    private final List<Runnable> afterStart = new CopyOnWriteArrayList<>();
    private final List<Runnable> afterClose = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment;
    private final Path log;
    /** Its working directory; null for that of this process. */
    private Path folder;
    private volatile int reboots;
    private volatile long startedNanos;
    /** The reason for which the {@link ResourceGuard} has killed its latest start. */
    private volatile Optional<Counterexample> excess = Optional.empty();
    private volatile Supplier<Machine> machine = Suppliers.memoize(() -> Machine.ofCase(id()));
    private volatile Trail trail;
    private volatile ServerProcess process;
    private volatile NodeStart lastStart;
    private volatile Supplier<Map<String, String>> variablesOfStart = Map::of;
    private volatile Optional<NodeProbe> probe = Optional.empty();
    private volatile Supplier<List<TraceListener>> traceListeners = List::of;
    private volatile Supplier<String> curlArguments = () -> "-v -m 1 telnet://" + address();
    private volatile boolean wanted;
    private volatile boolean ignoresInterrupts;
    private boolean paused;
    private int runs;
    private volatile boolean judged;
    private final NodeClock clock = new NodeClock(() -> machine().clockOf(this));

    /** @param ports the first is the node's address; @param environment set over the inherited one; a null value removes the variable */
    public Node(String id, List<Port> ports, List<String> command, Map<String, String> environment, Path log, Trail trail) {
        this.id = id;
        this.ports = List.copyOf(ports);
        this.command = List.copyOf(command);
        restartCommand = this.command;
        this.environment = environment;
        this.log = log;
        this.trail = trail;
    }

    /** A node whose log stays with the results of the case. */
    public Node(Case c, String id, List<Port> ports, List<String> command, Map<String, String> environment) {
        this(id, ports, command, environment, c.workspace().file("nodes").resolve(id + ".log"), c.trail());
    }

    /** An environment with these variables, and without the inherited ones that would configure the same product. */
    public static Map<String, String> without(String prefix, Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(variables);
        for (String name : System.getenv().keySet()) if (name.startsWith(prefix)) environment.putIfAbsent(name, null);
        return environment;
    }

    /** The user's {@code RUST_LOG}, or else the level that a server has by default. */
    public static String rustLogOr(String usual) { return System.getenv().getOrDefault("RUST_LOG", usual); }

    /** It is a server under test, and no helper of the case: what it fails to do is its own fault. */
    public Node judged() {
        judged = true;
        return this;
    }

    synchronized boolean isJudgedAndAwake() { return judged && isAlive() && !paused; }

    public String id() { return id; }

    /** {@code host:port} of its first port. */
    public String address() { return ports.getFirst().address(); }

    public Path log() { return log; }

    public List<String> command() { return command; }

    /** From its next start on, it runs by this command line. */
    public void becomes(List<String> line) {
        command = List.copyOf(line);
        restartCommand = command;
    }

    /** Sets the command line of all starts after the next one. */
    public void restartsBy(List<String> line) { restartCommand = List.copyOf(line); }

    public List<String> restartCommand() { return restartCommand; }

    /** Adds a step that precedes each start of a local node. */
    public void beforeEachStart(Runnable step) { beforeStart.add(step); }

    /** Adds a step that follows each start, before the node is ready. */
    public void afterEachStart(Runnable step) { afterStart.add(step); }

    /** Adds a step that follows its last end. */
    public void afterClose(Runnable step) { afterClose.add(step); }

    protected final void runStepsAfterStart() { afterStart.forEach(Runnable::run); }

    /** Gives it a machine of its own, before its first start. */
    public void runsOn(Machine own) { machine = () -> own; }

    public Machine machine() { return machine.get(); }

    /** Precedes the kill of a power loss. Further starts see a new boot id. */
    public void powerOff() {
        machine().powerOff();
        reboots++;
    }

    /** Further starts see the boot id that follows so many power losses. */
    public void startsAfter(int powerLosses) { reboots = powerLosses; }

    /** Each start runs in this folder, where whatever a server writes beside itself goes with the case. */
    public void worksIn(Path ownFolder) { folder = ownFolder; }

    /** It runs, and serves another case from now on, which hears what becomes of it. */
    public synchronized void isUsedBy(Trail another) {
        trail = another;
        long pid = process.launched().pid();
        trail.nodeIs(id, pid, NodeState.UP, "pid " + pid + ", which other cases use, too");
    }

    public synchronized boolean isAlive() { return process != null && process.isAlive(); }

    /** Of the server itself, also where a script started it; -1 before the first start. */
    public synchronized long pid() { return process == null ? -1 : process.pid(); }

    /** A number that changes with each start. It is much cheaper than {@link #pid}, which searches all processes. */
    public long incarnation() { return process == null ? pid() : process.launched().pid(); }

    /** Sets further variables, which are asked for anew at each start. */
    public void setsAtEachStart(Supplier<Map<String, String>> variables) { variablesOfStart = variables; }

    /** Takes no lock: the keeper of its clock asks while holding the clock, which {@link #close} needs. */
    protected List<ProcessHandle> processes() { return process == null ? List.of() : process.family(); }

    /** All its further starts are probed. */
    public void probeBy(NodeProbe given) {
        probe = Optional.of(given);
        afterClose(given::close);
    }

    public Optional<NodeProbe> probe() { return probe; }

    /** Each further start is traced for these listeners, if there are any. */
    public void traceBy(Supplier<List<TraceListener>> listeners) { traceListeners = listeners; }

    /** The time of day that it reads. */
    public NodeClock clock() { return clock; }

    /** What the system says of a process that the node had, by its {@link #pid}: a letter, or {@link kit.os.ProcessTable#GONE}. */
    public String state(long formerPid) {
        boolean stopped = process != null && process.launched() instanceof TracedProcess traced && traced.isPaused(formerPid);
        return stopped ? "T" : ProcessTable.state(formerPid);
    }

    @Override public List<String> whereabouts() {
        String addresses = ports.stream().map(Port::address).collect(Collectors.joining(", "));
        String state = isAlive() ? "pid " + pid() + (paused ? ", paused" : "") : "not running";
        Stream<String> curl = ports.stream().limit(1).map(_ -> "    curl " + curlArguments.get());
        return Stream.concat(Stream.of(id + "  " + addresses + "  " + state, "    log  " + log), curl).toList();
    }

    /** Sets the request that {@link #whereabouts} suggests, in place of a bare connection. */
    public void answersCurl(Supplier<String> arguments) { curlArguments = arguments; }

    /** TCP ports on which its process listens; {@link kit.Skipped} where the system does not tell. */
    public Set<Integer> listeningPorts() { return Sockets.listening(pid()); }

    /** The ports that it took in place of its own, as "80, 81". One that opens its ports in turn has none. */
    public Optional<String> listensElsewhere() {
        Set<Integer> open = Sockets.listeningIfKnown(pid());
        if (open.contains(ports.getFirst().number())) return Optional.empty();
        return open.stream().filter(port -> ports.stream().noneMatch(own -> own.number() == port)).sorted()
            .map(String::valueOf).reduce((a, b) -> a + ", " + b);
    }

    /** Says so if it has bound its port to the loopback address of IPv6, as "localhost" may give it. */
    public Optional<String> listensOnIpv6Only() {
        int port = ports.getFirst().number();
        if (!Sockets.listeningIfKnown(pid()).contains(port) || Port.answers(address(), Duration.ofSeconds(1))) return Optional.empty();
        return Optional.of(id + " listens on ::1 (IPv6) only: let it bind " + address() + " in place of localhost")
            .filter(_ -> Port.answers("::1:" + port, Duration.ofSeconds(1)));
    }

    /** The established TCP connections of all its local processes. */
    public Set<Sockets.Connection> connections() {
        return processes().stream().flatMap(p -> OperatingSystem.here().connections(p.pid()).stream())
            .collect(Collectors.toSet());
    }

    /** The paths that its local processes have open for writing, without its log. */
    public List<Path> filesOpenForWriting() {
        return processes().stream().flatMap(p -> OperatingSystem.here().filesOpenForWriting(p.pid()).stream())
            .filter(file -> !file.endsWith(log.getFileName())).toList();
    }

    /** Whether a process that no signal reaches listens on its port, such as one in a container. */
    public synchronized boolean isServedByForeignProcess() {
        return process != null && process.isServedByForeignProcess();
    }

    /** Spawns the process; it is not ready yet. */
    public synchronized void start() {
        start(command, folder);
        command = restartCommand;
    }

    /** As {@link #start()}, by another command line and in a working directory of its own. */
    public synchronized void start(List<String> command, Path folder) {
        if (isAlive()) throw new SetupError(id + " is already running");
        beforeStart.forEach(Runnable::run);
        ports.forEach(Port::release);
        LossyDisks.startsNow(this);
        lastStart = new NodeStart(this);
        excess = Optional.empty();
        process = spawn(command, folder, log, probe, traceListeners.get());
        startedNanos = System.nanoTime();
        if (!Simulator.isInside()) {
            OperatingSystem.here().offerToOomKiller(process.launched().pid());
            ResourceGuard.OF_MACHINE.watch(this);
        }
        clock.nodeStarted();
        wanted = true;
        paused = false;
        trail.note(id + " started, pid " + process.launched().pid() + ": " + String.join(" ", command));
        trail.nodeIs(id, process.launched().pid(), NodeState.UP, "pid " + process.launched().pid());
        ServerProcess started = process;
        started.launched().onExit().thenAccept(p -> exited(started, p));
        runStepsAfterStart();
    }

    /** Comes some time after the end; an end that was asked for is known by then. */
    private void exited(ServerProcess started, Process p) {
        boolean byItself = wanted;
        if (byItself && started.isAlive()) {
            trail.note(id + " goes on in the background");
            return;
        }
        if (byItself && excess.isEmpty() && p.exitValue() == ServerProcess.KILLED) trail.memory().nodeWasKilled();
        String how = "exit code " + p.exitValue() + (byItself ? ", by itself" : "");
        if (trail.nodeIs(id, p.pid(), NodeState.DEAD, how) && byItself) trail.note(id + " ended by itself, exit code " + p.exitValue());
    }

    /** Runs the node's program to its end with other arguments, such as an init step. Returns its exit code. */
    public int runOnce(List<String> onceCommand, Duration limit) {
        String outcome = hear(onceCommand, null, limit, NEVER).outcome();
        if (outcome.equals(RUNS_ON))
            throw new SetupError(id + ": " + String.join(" ", onceCommand) + " did not end within " + limit.toSeconds() + " s");
        return Integer.parseInt(outcome.substring(ENDED.length()));
    }

    /** How a run of the node's program came to its end, "exit 2", and what it said on both streams, without colour codes. */
    public record Ended(String outcome, String text) {}

    /** As {@link #hear}, the node's own command line with further words at its end, until the program ends or the limit is over. */
    public Ended hearWith(List<String> more, Duration limit) {
        return hear(new Program(command).with(more), null, limit, NEVER);
    }

    /**
     * Runs the program beside the node, which may be running or not, and hears what it says. If it does not end within the
     * limit, or once it said what settles the matter, it is killed and its outcome is "runs on".
     *
     * @param settles what the program would only say if it means to run on
     */
    public Ended hear(List<String> line, Path folder, Duration limit, Pattern settles) {
        return run(line, folder, limit, said -> settles.matcher(Unchecked.get(said::text)).find());
    }

    /** As {@link #hear(List, Path, Duration, Pattern)}, where something else than its words settles the matter. */
    public Ended hear(List<String> line, Path folder, Duration limit, BooleanSupplier settles) { return run(line, folder, limit, output -> settles.getAsBoolean()); }

    /** @param settled is given what it said so far */
    private Ended run(List<String> line, Path folder, Duration limit, Predicate<ServerLog> settled) {
        if (!isAlive()) ports.forEach(Port::release);
        Path output = log.resolveSibling(id + ".run-" + ++runs + ".log");
        var said = new ServerLog(output);
        ServerProcess once = spawn(line, folder, output, Optional.empty(), List.of());
        try {
            return Unchecked.get("cannot read " + output, () -> {
                boolean ended = once.endsOrSays(limit, () -> settled.test(said));
                String outcome = ended ? ENDED + once.launched().exitValue() : RUNS_ON;
                if (!ended) once.killed(id, STOP_LIMIT);
                String text = said.text();
                trail.note(id + " ran " + String.join(" ", line) + "\n" + outcome + ": " + text.strip());
                return new Ended(outcome, text);
            });
        } finally {
            if (once.launched().isAlive()) once.kill();
            if (!isAlive()) ports.forEach(Port::hold);
        }
    }

    /** @param folder its working directory; null for that of this process */
    private ServerProcess spawn(
            List<String> line, Path folder, Path log, Optional<NodeProbe> probedBy, List<TraceListener> listeners) {
        var builder = ChildProcess.of(line).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        if (folder != null) builder.directory(folder.toFile());
        builder.environment().putAll(variablesOfStart.get());
        environment.forEach((k, v) -> {
            if (v == null) builder.environment().remove(k);
            else builder.environment().put(k, v);
        });
        ignoresInterrupts = !Interruptible.prepare(builder);
        machine().prepare(builder, command -> BootId.after(reboots, command, this.log.resolveSibling("." + id + ".boot-id")));
        return Unchecked.get("cannot start " + id, () -> {
            Files.createDirectories(log.getParent());
            return ServerProcess.start(builder, ports, probedBy, listeners);
        });
    }

    /** SIGTERM, then SIGKILL after six seconds. */
    public void stop() { stopWithin(STOP_LIMIT); }

    /** SIGTERM, then SIGKILL when it has not ended within the limit. */
    public synchronized void stopWithin(Duration limit) { end(() -> ask("TERM"), limit); }

    /** SIGINT, as Ctrl-C gives it; then SIGKILL when it has not ended within the limit. A process that ignores it from its start on is not to blame: see {@link Interruptible}. */
    public synchronized void interruptWithin(Duration limit) {
        if (ignoresInterrupts) throw new Skipped(id + " inherited an ignored SIGINT: run Casebook in the foreground");
        end(() -> ask("INT"), limit);
    }

    /** SIGKILL; returns when the process is gone. */
    public synchronized void kill() {
        if (!isAlive()) throw notRunning("so it cannot be killed");
        end(process::kill, STOP_LIMIT);
    }

    /** For a process that cannot exit while a system call hangs: that is released once no thread can run any more. */
    public synchronized void killAndRelease(Runnable release) {
        if (!isAlive()) throw notRunning("so it cannot be killed");
        end(() -> {
            process.kill();
            release.run();
        }, STOP_LIMIT);
    }

    private void ask(String signal) {
        process.signal(signal);
        if (paused) process.signalAll("CONT"); // a stopped process does not see it
    }

    private void end(Runnable signal, Duration limit) {
        wanted = false;
        if (process == null) return;
        boolean ran = isAlive();
        try {
            if (Thread.currentThread().isInterrupted()) process.kill(); // a case that is cut short: no time to ask and to wait
            else if (ran) signal.run();
            if (ran && !process.endsWithin(limit)) process.killed(id, STOP_LIMIT);
        } catch (InterruptedException e) {
            process.kill();
            Thread.currentThread().interrupt();
        }
        ResourceGuard.OF_MACHINE.forget(this);
        String how = "exit code " + (process.launched().isAlive() ? "unknown" : process.exitCode());
        trail.note(id + " ended, " + how);
        trail.nodeIs(id, process.launched().pid(), NodeState.DEAD, how);
        ports.forEach(Port::hold);
        if (ran) Port.requireSilence(ports, id, command.getFirst());
    }

    /** SIGSTOP: the process keeps its port and connections, but does nothing. */
    public synchronized void pause() { signalAll("STOP", NodeState.PAUSED); }

    public synchronized void resume() { signalAll("CONT", NodeState.UP); }

    private void signalAll(String name, NodeState next) {
        if (!isAlive()) throw notRunning("so it gets no SIG" + name);
        process.signalAll(name);
        paused = next == NodeState.PAUSED;
        trail.note(id + " got SIG" + name);
        trail.nodeIs(id, process.launched().pid(), next, "SIG" + name);
    }

    /** Exit code of the process that ended last. */
    public synchronized int exitCode() { return process.exitCode(); }

    /** Whether the process is still there after that time; returns as soon as it is not. */
    public boolean runsFor(Duration time) {
        return Unchecked.get(() -> !process.endsWithin(time) && process.isAlive());
    }

    /** Throws with exit code and log tail when the process ended without being asked to. */
    @Override public synchronized void requireAlive() {
        Lifeline.get().requireReaper();
        if (endedByItself()) throw broken("cluster.no-node-ends-by-itself", howItEnded()).showing(
            excess.map(Counterexample::symptom).orElseGet(() -> ServerLog.symptomOfExit(process.exitCode(), lastStart.lines())).onNode(id));
    }

    private String howItEnded() { return excess.map(Counterexample::text).orElseGet(() -> id + " exited with code " + process.exitCode()); }

    /** Its id, followed by its growth if it was killed for that. */
    String idWithExcess() { return excess.map(Counterexample::text).orElse(id); }

    /** The processes of its latest start. It does not wait for a stop that is under way. */
    List<ProcessHandle> runningProcesses() { return process.family(); }

    void noteMemoryShortage() { trail.memory().ranShort(); }

    /** Kills it as the kernel would, so that this counts as an end of its own. */
    void killForExcess(String resource, String growth) {
        long seconds = Duration.ofNanos(System.nanoTime() - startedNanos).toSeconds();
        excess = Optional.of(Symptom.of("out of " + resource)
            .shownBy(id + " " + growth + " in " + seconds + " s, and was killed before the machine ran out of " + resource));
        trail.note(excess.get().text());
        trail.memory().causeWasFound();
        Unchecked.quietly(() -> process.killed(id, STOP_LIMIT));
    }

    @Override public SetupError late(String message) { return broken("cluster.answers-in-time", message); }

    @Override public synchronized List<NodeStart> pendingStarts() {
        return lastStart != null && lastStart.isPending() && wanted && !paused && !ports.isEmpty() ? List.of(lastStart) : List.of();
    }

    /** An end that nobody asked for says more. */
    private SetupError notRunning(String so) {
        requireAlive();
        return new SetupError(id + " is not running, " + so);
    }

    private SetupError broken(String check, String what) { return SetupError.ofServer(judged ? check : null, what, logTail()); }

    @Override public synchronized List<String> lastWords(boolean all) {
        if (endedByItself()) return List.of(howItEnded() + "; its last log lines:\n" + logTail());
        if (all && lastStart != null && lastStart.hasFailed()) return List.of(id + " logged last:\n" + logTail());
        return all && process != null ? List.of(id + " logged last:\n" + new ServerLog(log).tail(FEW_LINES)) : List.of();
    }

    /** Until its next start, an exit of its own is no failure. */
    public void mayExit() { wanted = false; }

    /** Takes {@link #mayExit} back. */
    public void mustRun() { wanted = true; }

    /** Whether an exit of its own would be a failure. */
    public boolean isWanted() { return wanted; }

    /** True when the node should run and does not. */
    public synchronized boolean endedByItself() { return wanted && process != null && !process.isAlive(); }

    /** The last lines of its log, without colour codes; long ones are cut. */
    public String logTail() { return new ServerLog(log).tail(); }

    /** Ends it at once: nothing it holds is needed any more. */
    public void discard() { if (isAlive()) kill(); }

    @Override public synchronized void close() {
        if (isAlive()) stop();
        wanted = false;
        ResourceGuard.OF_MACHINE.forget(this);
        clock.discard();
        ports.forEach(Port::close);
        afterClose.forEach(Runnable::run);
    }

    @Override public String toString() { return id; }
}
