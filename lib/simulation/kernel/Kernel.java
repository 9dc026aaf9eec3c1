package simulation.kernel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import trace.SyscallExemption;
import trace.TraceListener;

/**
 * One simulated run, as the families of system calls see it. They register their handlers and listeners before it
 * starts. From then on, only the tracer's thread may use it.
 */
public final class Kernel {
    private final long seed;
    private final Clock clock = new Clock();
    private final Trace trace = new Trace(clock);
    private final ControlCalls control = new ControlCalls(trace);
    private final Map<String, RandomStream> streams = new HashMap<>();
    private final Map<String, SimNode> nodes = new LinkedHashMap<>();
    private final Map<Class<?>, Object> parts = new HashMap<>();
    private final SimNode defaultNode = node("");
    private final List<Runnable> checkpointActions = new ArrayList<>();
    private final Map<Class<?>, Object> carried = new HashMap<>();
    private final Set<String> absentFeatures = new TreeSet<>();
    private long branchSeed;
    private long streamSeed;
    private NodeClocks clocks;
    private SignalPolicy signals;

    final Transfer transfer = new Transfer();
    final CallTable table = new CallTable();
    final ProcessTree tree = new ProcessTree(this);
    final List<TraceListener> traceListeners = new ArrayList<>();
    final List<SyscallExemption> exemptions = new ArrayList<>();
    final Deque<AutoCloseable> resources = new ArrayDeque<>();
    final ReadyThreads ready;
    final Scheduler scheduler;

    public Kernel(long seed) {
        this.seed = seed;
        branchSeed = seed;
        streamSeed = seed;
        ready = new ReadyThreads(random("scheduling"));
        scheduler = new Scheduler(this);
        handle(Sys.CONTROL, control);
    }

    /** The handlers of a call are asked in the order of their registration. */
    public void handle(Sys call, CallHandler handler) {
        table.add(call, handler);
    }

    @SuppressWarnings("InconsistentOverloads")
    public void handle(CallHandler handler, Sys... calls) {
        for (Sys call : calls) table.add(call, handler);
    }

    public void handleFirst(Sys call, CallHandler handler) {
        table.addFirst(call, handler);
    }

    /** The handler gets only the calls whose argument has a bit of the mask. The others need not stop the thread. */
    public void handleIf(Sys call, int argument, int mask, CallHandler handler) {
        table.addIf(call, argument, mask, handler);
    }

    /** Linux alone gets the calls whose argument lies in the inclusive range, which saves their stops. */
    public void exempt(Sys call, int argument, int first, int last) {
        exemptions.add(new SyscallExemption(call.number(), argument, first, last));
    }

    public boolean hasHandler(Sys call) {
        return table.handlersOf(call).length > 0;
    }

    public void add(Lifecycle listener) {
        tree.listeners.add(listener);
    }

    public void onSwitch(SwitchListener listener) {
        scheduler.switchListeners.add(listener);
    }

    /** The action runs whenever no thread is ready, before the clock jumps. */
    public void onIdle(Runnable action) {
        scheduler.idleActions.add(action);
    }

    /** The listener sees a call only if it reaches Linux. The calls that it alone selects do not change the run. */
    public void listen(TraceListener listener) {
        traceListeners.add(listener);
    }

    public void serve(String name, ControlService service) {
        control.add(name, service);
    }

    /** Resources are closed in reverse order, after all processes have ended. */
    public void onClose(AutoCloseable resource) {
        resources.push(resource);
    }

    /** Offers a part or a setting to the families that are installed later. */
    public <T> void provide(Class<T> type, T part) {
        parts.put(type, part);
    }

    public <T> Optional<T> find(Class<T> type) {
        return Optional.ofNullable(type.cast(parts.get(type)));
    }

    public <T> T get(Class<T> type) {
        return find(type).orElseThrow(() -> new IllegalStateException(type.getName() + " is not installed"));
    }

    public Clock clock() {
        return clock;
    }

    public long now() {
        return clock.now();
    }

    public long seed() {
        return seed;
    }

    /** Each purpose has one stream, which draws for other purposes do not affect. */
    public RandomStream random(String purpose) {
        return streams.computeIfAbsent(purpose, _ -> new RandomStream(streamSeed, purpose));
    }

    /** Restarts all streams from this seed. A timer that calls this leaves the run the same until then. */
    public void reseed(long next) {
        branchSeed = next;
        restartStreams(next);
    }

    /** Restarts all streams at a numbered point of the run, so that later draws do not depend on earlier ones. */
    public void restartStreamsAt(int point) {
        restartStreams(RandomStream.mix(branchSeed) + point);
    }

    private void restartStreams(long next) {
        streamSeed = next;
        streams.forEach((purpose, stream) -> stream.restart(next, purpose));
    }

    /**
     * A run from a checkpoint has a new kernel. There, {@link #find} gives the value that this one had at the
     * checkpoint. Parallel runs share it, so it must not change. The supplier may throw {@link NotRestorable}.
     */
    public <T> void carry(Class<T> type, Supplier<T> state) {
        beforeCheckpoint(() -> carried.put(type, state.get()));
    }

    /** The check throws {@link NotRestorable} if the processes rely on state that a new kernel would lack. */
    public void beforeCheckpoint(Runnable check) {
        checkpointActions.add(check);
    }

    /** Runs those checks, and returns the action that gives a new kernel the carried state. */
    public Consumer<Kernel> saveState() {
        checkpointActions.forEach(Runnable::run);
        Map<Class<?>, Object> saved = Map.copyOf(carried);
        return next -> next.parts.putAll(saved);
    }

    public Trace trace() {
        return trace;
    }

    public NodeClocks clocks() {
        return clocks;
    }

    public void setClocks(NodeClocks given) {
        clocks = given;
    }

    public SignalPolicy signals() {
        return signals;
    }

    public void setSignals(SignalPolicy given) {
        signals = given;
    }

    /** Creates the node if it is new. */
    public SimNode node(String name) {
        return nodes.computeIfAbsent(name, _ -> new SimNode(this, name));
    }

    public List<SimNode> nodes() {
        return List.copyOf(nodes.values());
    }

    public SimNode defaultNode() {
        return defaultNode;
    }

    /** Returns null if there is none, if it has ended, and for init. */
    public SimProcess process(int pid) {
        return tree.processes.get(pid);
    }

    /** Returns null as {@link #process} does. */
    public SimThread thread(int tid) {
        return tree.threads.get(tid);
    }

    /** The processes that have not ended, the oldest first, without init. */
    public List<SimProcess> processes() {
        return List.copyOf(tree.processes.values());
    }

    /** Process 1, which adopts orphans and never runs. */
    public SimProcess init() {
        return tree.init;
    }

    /** If the thread is ready, it is the next to run its own code. */
    public void runNext(SimThread thread) {
        scheduler.runNext(thread);
    }

    /** Sends SIGKILL. On return, the process has ended and the listeners know it. */
    public void kill(SimProcess process) {
        tree.kill(process);
    }

    /**
     * Ends the first thread of a process that has others. In Linux it only stays stopped, since the descriptors and the
     * memory of a process are reached through it.
     */
    public void retireLeader(SimProcess process) {
        tree.retireLeader(process);
    }

    /** Notes that a program has asked for a feature that is not simulated, and goes on without it. */
    void noteAbsent(SimThread thread, String feature) {
        if (thread.node() != defaultNode) absentFeatures.add(feature);
    }

    /** The features of {@link #noteAbsent} that nodes have asked for. */
    public List<String> absentFeatures() {
        return List.copyOf(absentFeatures);
    }

    /** Ends the run as {@link Ending#UNSUPPORTED}, before any thread runs again. */
    public void refuse(String reason) {
        scheduler.end(Ending.UNSUPPORTED, reason);
    }

    /** Ends the run as {@link Ending#FAILED}, before any thread runs again. */
    public void fail(String reason) {
        scheduler.end(Ending.FAILED, reason);
    }

    /** Ends the run as {@link Ending#STOPPED}, before any thread runs again. */
    public void stop(String reason) {
        scheduler.end(Ending.STOPPED, reason);
    }
}
