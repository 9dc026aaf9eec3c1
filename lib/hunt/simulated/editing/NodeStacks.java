package hunt.simulated.editing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import probe.NativeStacks;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.SwitchListener;
import simulation.kernel.ThreadReport;

/** Notes where the threads of nodes crash or wait, without changing the run. */
final class NodeStacks implements SwitchListener, Lifecycle {
    private static final Map<Integer, String> FATAL_SIGNALS =
            Map.of(4, "SIGILL", 6, "SIGABRT", 7, "SIGBUS", 8, "SIGFPE", 11, "SIGSEGV");
    /** These handle such signals all the time, and print a stack of their own if one is fatal. */
    private static final Set<String> MANAGED_RUNTIMES = Set.of("java", "dotnet");

    /** Without a caller, these waits say nothing: the idle threads of each runtime have them. */
    private static final Pattern IDLE = Pattern.compile("futex|sleep|epoll");

    private static final int SIGNAL_BITS = 0x7f;
    private static final int CRASH_FRAMES = 8;
    private static final int WAIT_FRAMES = 2;
    private static final int WAITS_OF_A_NODE = 4;

    private final Kernel kernel;
    private final Function<String, String> nameOfNode;
    private final NativeStacks stacks = NativeStacks.ofSimulation();
    /** The first such signal of a process, since a handler may print a report and then raise it again. */
    private final Map<SimProcess, List<String>> firstSignals = new LinkedHashMap<>();

    private final List<String> waits = new ArrayList<>();
    private List<String> lastCrash = List.of();

    NodeStacks(Kernel kernel, Function<String, String> nameOfNode) {
        this.kernel = kernel;
        this.nameOfNode = nameOfNode;
    }

    /** Watches for crashes from now on, and looks at the waiting threads at this time. */
    void begin(long waitsAtNanos) {
        kernel.onSwitch(this);
        kernel.add(this);
        kernel.clock().atInBackground(waitsAtNanos, this::noteWaits);
    }

    /** The thread and the stack of the latest process that a signal of its own has ended. */
    List<String> crash() {
        return lastCrash;
    }

    /** A line for the threads of a node that wait alike. */
    List<String> waits() {
        return List.copyOf(waits);
    }

    @Override
    public void resuming(SimThread thread) {
        String signal = FATAL_SIGNALS.get(thread.dueSignal());
        if (signal == null
                || thread.node() == kernel.defaultNode()
                || MANAGED_RUNTIMES.contains(thread.process().name())
                || firstSignals.containsKey(thread.process())) return;
        List<String> lines = new ArrayList<>();
        lines.add("%s got %s in its thread \"%s\""
                .formatted(nameOfNode.apply(thread.node().name()), signal, thread.readName()));
        stacks.withSourceLines(thread.tracee(), CRASH_FRAMES).forEach(frame -> lines.add("  at " + frame));
        firstSignals.put(thread.process(), lines);
    }

    @Override
    public void processEnded(SimProcess process) {
        List<String> lines = firstSignals.remove(process);
        if (lines != null && FATAL_SIGNALS.containsKey(process.status() & SIGNAL_BITS)) lastCrash = lines;
    }

    /** Threads in the server's own code go first, since the others are mostly idle workers of its runtime. */
    private void noteWaits() {
        for (var node : kernel.nodes()) {
            if (node == kernel.defaultNode()) continue;
            Map<String, Integer> inOwnCode = new LinkedHashMap<>();
            Map<String, Integer> others = new LinkedHashMap<>();
            for (SimProcess process : node.processes())
                for (SimThread thread : process.threads()) {
                    List<String> frames = stacks.withSourceLines(thread.tracee(), WAIT_FRAMES);
                    String state = ThreadReport.state(thread);
                    if (!frames.isEmpty())
                        inOwnCode.merge(state + ", at " + String.join(" < ", frames), 1, Integer::sum);
                    else if (!IDLE.matcher(state).find()) others.merge(state, 1, Integer::sum);
                }
            inOwnCode.putAll(others);
            inOwnCode.entrySet().stream()
                    .limit(WAITS_OF_A_NODE)
                    .forEach(it -> waits.add(nameOfNode.apply(node.name()) + ": a thread " + it.getKey()
                            + (it.getValue() == 1 ? "" : "; so do " + (it.getValue() - 1) + " more")));
        }
    }
}
