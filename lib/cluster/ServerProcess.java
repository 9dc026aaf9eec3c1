package cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Patience;
import kit.SetupError;
import kit.Skipped;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.os.ProcessTable;
import kit.os.Sockets;
import kit.simulated.SimulatedProcesses;
import kit.simulated.Simulator;
import probe.NodeProbe;
import trace.TraceListener;
import trace.TracedProcess;

/**
 * What one start of a server's program leads to. Mostly that is one process. Where the program is a script that starts the server
 * without exec, or one that goes on in the background, the server is behind it: it gets the signals, and the end is that of all.
 */
final class ServerProcess {
    private static final AtomicInteger STARTS = new AtomicInteger();
    static final int KILLED = 137;
    private static final int LOOK_MS = 5;
    private static final int REPLACEMENT_LOOK_MS = 50;
    private static final Duration STOP_DELIVERY = Duration.ofSeconds(1);
    /** A program that says it goes on may yet fail at the next step. */
    private static final Duration LAST_WORDS = Duration.ofMillis(300);
    /** The one that was started itself. */
    private final Process first;

    private final String mark;
    private final List<Port> ports;
    /** The simulator's name of its node; empty in real time. */
    private final Optional<String> simulatedNode;

    private ProcessHandle listening;
    /** Whom the last signal could have been for. */
    private volatile List<ProcessHandle> known = List.of();

    /** The signal that told all processes to end; null if there was none, or if only some of them got it. */
    private volatile String signalForAll;

    private volatile boolean over;
    private volatile boolean killed;

    private ServerProcess(Process first, String mark, List<Port> ports, Optional<String> simulatedNode) {
        this.simulatedNode = simulatedNode;
        this.first = first;
        this.mark = mark;
        this.ports = ports;
    }

    /** @param ports on which the server is going to listen */
    static ServerProcess start(
            ProcessBuilder builder, List<Port> ports, Optional<NodeProbe> probe, List<TraceListener> listeners)
            throws IOException {
        String mark = Lifeline.get().tag() + "." + STARTS.incrementAndGet();
        builder.environment().put(Lifeline.TAG_VARIABLE, mark);
        Process started =
                probe.isPresent() ? probe.get().start(builder, listeners) : TracedProcess.start(builder, listeners);
        Optional<String> node = Optional.ofNullable(builder.environment().get(Simulator.NODE_VARIABLE))
                .filter(_ -> Simulator.isInside());
        return new ServerProcess(started, Lifeline.TAG_VARIABLE + "=" + mark + "\0", ports, node);
    }

    /** Whether a search for further processes is known to find none. */
    private boolean isAlone() {
        return simulatedNode
                .filter(node -> SimulatedProcesses.isAlone(first.pid(), node))
                .isPresent();
    }

    boolean isAlive() {
        if (first.isAlive()) return true;
        if (!over) over = first.exitValue() != 0 || background().isEmpty();
        return !over;
    }

    /** What goes on after the first process has ended. Asked twice: one that is just handing over may hide from a single look. */
    private List<ProcessHandle> background() {
        if (isAlone()) return List.of();
        List<ProcessHandle> found = marked();
        return found.isEmpty() ? marked() : found;
    }

    private List<ProcessHandle> marked() {
        return ProcessTable.startedWith(mark).stream()
                .filter(p -> !ProcessTable.isGone(p))
                .filter(p -> !(first instanceof TracedProcess traced && traced.isWrapper(p)))
                .toList();
    }

    private List<ProcessHandle> all() {
        return known = family();
    }

    /** With what it started, also what it left in the background. */
    List<ProcessHandle> family() {
        if (isAlone()) return first.isAlive() ? List.of(first.toHandle()) : List.of();
        return Stream.concat(tree().stream(), marked().stream()).distinct().toList();
    }

    private List<ProcessHandle> tree() {
        return first.isAlive() ? ProcessTable.withDescendants(first.toHandle()) : List.of();
    }

    /** A child that is forked after the listing, and hides its environment as PostgreSQL's do, would never be found. */
    private List<ProcessHandle> stoppedTree() {
        List<ProcessHandle> listed = tree();
        if (listed.size() <= 1 || Thread.currentThread().isInterrupted()) return listed;
        Unchecked.quietly(() -> {
            send("STOP", listed);
            awaitStop(listed);
        });
        return Stream.concat(listed.stream(), tree().stream()).distinct().toList();
    }

    /** The process that listens on a port of the node; while none does, the first. */
    synchronized long pid() {
        if (listening == null || ProcessTable.isGone(listening)) listening = isAlive() ? listening(all()) : null;
        return listening == null ? first.pid() : listening.pid();
    }

    /** The process that listens, or null. A lone first process gives null, as the table of sockets is slow to read. */
    private ProcessHandle listening(List<ProcessHandle> among) {
        if (among.equals(List.of(first.toHandle()))) return null;
        return among.stream().filter(this::listens).findFirst().orElse(null);
    }

    private boolean listens(ProcessHandle p) {
        var open = Sockets.listeningIfKnown(p.pid());
        return ports.stream().anyMatch(port -> open.contains(port.number()));
    }

    /** By its name as {@code kill} knows it. Who listens gets it, or the supervisor of several that do; while nobody does, all: then no server is there yet whose exit code would count. */
    void signal(String name) {
        List<ProcessHandle> all = all();
        List<ProcessHandle> listeners =
                all.size() == 1 ? all : all.stream().filter(this::listens).toList();
        List<ProcessHandle> servers = listeners.stream()
                .filter(p -> p.parent().filter(listeners::contains).isEmpty())
                .toList();
        if (servers.size() > 1)
            servers = servers.stream()
                    .map(p -> supervisor(p, all).orElse(p))
                    .distinct()
                    .toList();
        List<ProcessHandle> targets = servers.isEmpty() ? all : servers;
        signalForAll = targets.equals(all) ? name : null;
        boolean isBehindAnother = !servers.isEmpty() && !servers.contains(first.toHandle());
        List<ProcessHandle> siblings = isBehindAnother ? siblings(servers, all) : List.of();
        send(name, targets);
        if (isBehindAnother)
            Thread.startVirtualThread(() -> Unchecked.await(() -> signalAgainIfSupervised(name, all, siblings)));
    }

    /** The other children of their supervisors. */
    private static List<ProcessHandle> siblings(List<ProcessHandle> workers, List<ProcessHandle> family) {
        List<ProcessHandle> supervisors =
                workers.stream().flatMap(p -> supervisor(p, family).stream()).toList();
        return family.stream()
                .filter(p -> !workers.contains(p))
                .filter(p -> p.parent().filter(supervisors::contains).isPresent())
                .toList();
    }

    /** The parent of a worker, unless it is a shell: that would end without passing the signal on. */
    private static Optional<ProcessHandle> supervisor(ProcessHandle worker, List<ProcessHandle> family) {
        return worker.parent()
                .filter(family::contains)
                .filter(parent -> !parent.info().command().orElse("").matches(".*/(ba|da|z|k|a)?sh|.*/busybox"));
    }

    /**
     * A supervisor with one listening worker looks like a start script, until another of its workers listens or it
     * replaces the one that got the signal.
     */
    private void signalAgainIfSupervised(String name, List<ProcessHandle> before, List<ProcessHandle> siblings)
            throws InterruptedException {
        for (; !over && !killed; Thread.sleep(REPLACEMENT_LOOK_MS)) {
            List<ProcessHandle> now = family();
            if (now.isEmpty()) return;
            Optional<ProcessHandle> lateWorker =
                    siblings.stream().filter(this::listens).findFirst();
            if (lateWorker.isPresent()) {
                supervisor(lateWorker.get(), now).ifPresent(parent -> send(name, List.of(parent)));
                return;
            }
            if (now.stream().noneMatch(p -> !before.contains(p) && listens(p))) continue;
            if (before.stream().anyMatch(this::listens)) continue; // a fork of the server, which is still ending
            send(name, now);
            return;
        }
    }

    /** False where the system does not list the ports of all its processes. */
    boolean isServedByForeignProcess() {
        if (ports.isEmpty()) return false;
        Port port = ports.getFirst();
        if (port.isOnOwnHost() && isAlone()) return false;
        BooleanSupplier ours = () -> Stream.concat(family().stream(), Stream.of(ProcessHandle.current()))
                .anyMatch(p -> Unchecked.orElse(
                        true, Skipped.class, () -> Sockets.listening(p.pid()).contains(port.number())));
        // asked twice, as a server that is starting may open its port in between
        return !ours.getAsBoolean() && Port.answers(port.address(), Duration.ofSeconds(1)) && !ours.getAsBoolean();
    }

    /** As {@link #signal}, to all: a pause stops whatever works. */
    void signalAll(String name) {
        if (signalIfAlone(name)) return;
        List<ProcessHandle> listed = all();
        send(name, listed);
        if (name.equals("STOP")) stopLateChildren(listed);
    }

    private boolean signalIfAlone(String name) {
        return first.isAlive()
                && simulatedNode
                        .filter(node -> SimulatedProcesses.signalIfAlone(first.pid(), node, name))
                        .isPresent();
    }

    /** A process can fork until the signal takes effect. */
    private static void awaitStop(List<ProcessHandle> listed) {
        Patience.lastWhile(
                running -> running,
                STOP_DELIVERY,
                () -> listed.stream().anyMatch(p -> ProcessTable.state(p.pid()).equals("R")));
    }

    private void stopLateChildren(List<ProcessHandle> listed) {
        awaitStop(listed);
        List<ProcessHandle> forkedSince =
                all().stream().filter(p -> !listed.contains(p)).toList();
        if (!forkedSince.isEmpty()) send("STOP", forkedSince);
    }

    static void send(String name, List<ProcessHandle> to) {
        if (name.equals("TERM")) to.forEach(ProcessHandle::destroy);
        else
            Unchecked.run(
                    "no shell sends SIG" + name,
                    () -> { // the shell's own kill: a small container has no other
                        String pids = to.stream().map(p -> " " + p.pid()).reduce("", String::concat);
                        int exit = ChildProcess.of("sh", "-c", "kill -" + name + pids)
                                .redirectError(ProcessBuilder.Redirect.DISCARD)
                                .start()
                                .waitFor();
                        // a worker may have ended since it was listed; the others got the signal
                        if (exit != 0 && to.stream().noneMatch(ProcessTable::isGone))
                            throw new SetupError("kill -" + name + pids + " answered " + exit);
                    });
    }

    /** SIGKILL to all, the first one first, so that none is started again. It does not wait for their end. */
    void kill() {
        if (signalIfAlone("KILL")) {
            known = List.of();
            killed = true;
            return;
        }
        List<ProcessHandle> marked = marked();
        List<ProcessHandle> all = Stream.concat(stoppedTree().stream(), marked.stream())
                .distinct()
                .toList();
        known = all;
        killed = true;
        first.destroyForcibly();
        all.forEach(ProcessHandle::destroyForcibly);
    }

    /** Whether the first process has ended, and did not say before that it goes on. */
    boolean endsOrSays(Duration limit, BooleanSupplier settled) throws InterruptedException {
        Patience.lastWhile(runs -> runs && !settled.getAsBoolean(), limit, first::isAlive);
        return Patience.ends(first, LAST_WORDS);
    }

    /** Returns when it is gone. */
    void killed(String id, Duration limit) throws InterruptedException {
        kill();
        if (!endsWithin(limit)) throw new SetupError(id + " is still there " + limit.toSeconds() + " s after SIGKILL");
    }

    /** Whether all have ended by then. */
    boolean endsWithin(Duration limit) throws InterruptedException {
        var patience = Patience.of(limit);
        if (!Patience.ends(first, limit)) return false;
        for (; !over && !(over = nobodyStays()); Thread.sleep(LOOK_MS)) if (patience.isOver()) return false;
        return true;
    }

    /** Whether no process is left. One that was forked between the listing and the signal gets the signal now. */
    private boolean nobodyStays() {
        if (killed) known.forEach(ProcessHandle::destroyForcibly);
        if (!known.stream().allMatch(ProcessTable::isGone)) return false;
        List<ProcessHandle> missed = background();
        if (missed.isEmpty()) return true;
        known = missed;
        if (!killed && signalForAll != null) send(signalForAll, missed);
        return false;
    }

    /** Of the first process; one in the background tells none, but for a kill. */
    int exitCode() {
        return killed ? KILLED : first.exitValue();
    }

    /** The process that was spawned, which may be a script around the server. */
    Process launched() {
        return first;
    }
}
