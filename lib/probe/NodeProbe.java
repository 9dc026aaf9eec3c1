package probe;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kit.Case;
import kit.UsageError;
import kit.simulated.Simulator;
import trace.TraceListener;

/** Sees which functions a node runs, and holds one of its threads at a breakpoint, whatever its language. */
public final class NodeProbe {
    /** Stands for a function that is drawn from those that run. */
    public static final String ANY = "any";

    private static final String ANY_DURING = ANY + "@";

    private final Case c;
    private final Catalog catalog;
    private final FunctionStatistics statistics;
    private final ProbeFailures failures;
    private final Agents agents;
    private final Set<String> called = ConcurrentHashMap.newKeySet();
    private volatile Optional<NativeBackend> nativeProbe = Optional.empty();
    private volatile String obstacle = "it runs neither a native program nor a JVM of its own";
    private Optional<Breakpoint> breakpoint = Optional.empty();
    private Optional<FunctionDraw> draw = Optional.empty();
    private boolean hasFunctions;
    private boolean usesAgent = true;
    private boolean hasJavaSites;

    NodeProbe(Case c, Catalog catalog, FunctionStatistics statistics, ProbeFailures failures, Path folder)
            throws IOException {
        this.c = c;
        this.catalog = catalog;
        this.statistics = statistics;
        this.failures = failures;
        agents = new Agents(c, folder, catalog.classes, failures, this::noteCall);
    }

    /** Stands for a function that is drawn from the rare ones that ran during earlier breakpoints of this name. */
    public static String anyDuring(String activity) {
        return ANY_DURING + activity;
    }

    /** Whether the JVMs of its further starts are probed. Without the agent they start sooner. */
    public synchronized void useAgent(boolean wanted) {
        usesAgent = wanted;
    }

    /** Whether any node of the case has run a JVM of its own. */
    public boolean expectsJvm() {
        return catalog.tables.contains(catalog.classes);
    }

    /** Lets the simulator hold the JVMs of its further starts inside their methods. That slows them down. */
    public synchronized void addJavaSites() {
        hasJavaSites = true;
    }

    /**
     * Starts the node's process, with further listeners on the same tracer. A breakpoint that is set holds from its
     * first instruction on.
     */
    public synchronized Process start(ProcessBuilder builder, List<TraceListener> others) throws IOException {
        agents.endSessions();
        if (usesAgent) agents.addTo(builder, hasJavaSites);
        NativeBackend backend = backendForStart();
        nativeProbe = Optional.of(backend);
        breakpoint.ifPresent(it -> it.functions.forEach(function -> backend.arm(it, function)));
        return backend.start(builder, others);
    }

    /** In real time each start has its own tracer, and a simulation has one for all. */
    private NativeBackend backendForStart() {
        Consumer<String> obstacles = reason -> obstacle = reason;
        if (Simulator.isInside())
            return nativeProbe.orElseGet(() -> new SimulatedProbe(catalog.simulated, this::noteCall, obstacles));
        return new NativeProbe(c::note, catalog, failures::report, this::noteCall, obstacles);
    }

    private void noteCall(String function) {
        catalog.reached.add(function);
        called.add(function);
    }

    private List<Backend> backends() {
        return Stream.<Backend>concat(nativeProbe.stream(), Stream.of(agents)).toList();
    }

    /** Takes stock of its calls. */
    public synchronized void poll() {
        backends().forEach(Backend::poll);
    }

    /** Takes stock of the code that the node has loaded, and of its calls. */
    public synchronized void refresh() {
        for (Backend backend : backends()) {
            backend.poll();
            Set<FunctionTable> loaded = backend.tables();
            hasFunctions |= !loaded.isEmpty();
            catalog.tables.addAll(loaded);
        }
    }

    /** The reason for which a node that has started cannot have breakpoints. */
    public synchronized Optional<String> unavailable() {
        if (!hasFunctions) refresh();
        if (statistics.seesNothingRun())
            return Optional.of("the node cannot be probed: it runs no native or JVM code of its own");
        return hasFunctions ? Optional.empty() : Optional.of("the node cannot be probed: " + obstacle);
    }

    /** Throws a usage error with the nearest names if the server has no such function. */
    public void require(String function) {
        if (function.equals(ANY) || function.startsWith(ANY_DURING) || catalog.hasLoaded(function)) return;
        refresh();
        catalog.require(function);
    }

    /** The selection is a {@link FunctionSample} of the functions that have run, or names with a | between them. */
    public List<String> select(String selection) {
        Optional<FunctionSample> sample = FunctionSample.parse(selection);
        refresh();
        if (sample.isPresent()) return sample.orElseThrow().of(reached());
        List<String> names = catalog.hasLoaded(selection) ? List.of(selection) : List.of(selection.split("\\|", -1));
        names.forEach(catalog::require);
        return names;
    }

    /** The node's JVMs tell the simulator when they enter these functions, and no longer the earlier ones. */
    public synchronized void reportJvmEntries(List<String> functions) {
        if (nativeProbe.isPresent() && expectsJvm()) agents.reportEntries(functions);
    }

    /** The number of its {@link HostedProbe}, for a simulated node that has started. */
    public String numberInSimulator() {
        return ((SimulatedProbe) nativeProbe.orElseThrow()).number;
    }

    /** The name with its file and line, where the program has them. */
    public String describe(String function) {
        return catalog.describe(function);
    }

    /** The thread that makes this call of the function, counted from now, is held until {@link #release}. */
    public synchronized void breakAt(String function, int call) {
        if (breakpoint.isPresent()) throw new UsageError("a node can have one failpoint at a time");
        breakpoint = Optional.of(new Breakpoint(call));
        if (function.equals(ANY)) draw = Optional.of(new RunningFunctionDraw(this, statistics));
        else if (function.startsWith(ANY_DURING)) draw = Optional.of(new ActivityDraw(this, statistics, function));
        else add(function);
    }

    /** Returns the function at which a thread is held. A draw advances only while this is called. */
    public synchronized Optional<String> pollHit() {
        poll();
        Optional<String> hit = breakpoint.flatMap(Breakpoint::hit);
        if (hit.isEmpty()) draw.ifPresent(FunctionDraw::advance);
        return hit;
    }

    /** Ends the breakpoint, and lets its thread continue. */
    public synchronized void release() {
        breakpoint.ifPresent(Breakpoint::release);
        breakpoint.flatMap(Breakpoint::hit).ifPresent(statistics::tried);
        breakpoint = Optional.empty();
        draw.ifPresent(FunctionDraw::end);
        draw = Optional.empty();
        poll();
    }

    void add(String function) {
        Breakpoint current = breakpoint.orElseThrow();
        if (current.functions.add(function)) backends().forEach(backend -> backend.arm(current, function));
    }

    void watch(List<String> functions) {
        nativeProbe.ifPresent(Backend::poll);
        called.clear();
        backends().forEach(backend -> backend.watch(functions));
    }

    Set<String> calledSinceWatch() {
        return ofServer(called);
    }

    Set<String> reached() {
        return ofServer(catalog.reached);
    }

    boolean isOfProject(String function) {
        return catalog.tables.stream().anyMatch(table -> table.isOfProject(function));
    }

    /** Leaves out the tools of a start script. */
    private Set<String> ofServer(Set<String> functions) {
        Set<String> known = HashSet.newHashSet(functions.size());
        for (FunctionTable table : catalog.tables)
            for (String function : functions) if (table.hasLoaded(function)) known.add(function);
        return known;
    }

    /** For a node that has ended for good. */
    public synchronized void close() {
        agents.endSessions();
        nativeProbe.ifPresent(NativeBackend::close);
        nativeProbe = Optional.empty();
    }
}
