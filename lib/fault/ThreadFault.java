package fault;

import cluster.Node;
import cluster.SimulatedMachine;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import kit.Skipped;
import kit.simulated.SimulatedThreads;
import kit.simulated.Simulator;
import probe.NodeProbe;

/** Changes when the threads of a simulated node run, also after a restart of the node. Internal. */
public final class ThreadFault implements Fault {
    private final Node node;
    private final String name;
    private final Supplier<String> begin;
    private final Runnable afterEnd;
    private Optional<String> id = Optional.empty();
    private volatile Optional<String> effect = Optional.empty();

    /** The supplier returns the simulator's id for the fault. */
    private ThreadFault(Node node, String name, Supplier<String> begin, Runnable afterEnd) {
        if (!Simulator.isInside()) throw new Skipped("only the simulator can schedule threads; add --simulate");
        this.node = node;
        this.name = name;
        this.begin = begin;
        this.afterEnd = afterEnd;
    }

    /** The thread that makes this system call of the node, counted from the injection, does not run for a while. */
    public static ThreadFault starve(Node node, int call, int micros) {
        return new ThreadFault(node, "starved thread", () -> threadsOf(node).starve(call, micros), () -> {});
    }

    /** Threads run by drawn priorities. After about so many system calls, the running one drops to the lowest. */
    public static ThreadFault prioritize(Node node, int calls) {
        return new ThreadFault(node, "thread priorities", () -> threadsOf(node).prioritize(calls), () -> {});
    }

    /** Threads are held repeatedly at the entries of the {@linkplain NodeProbe#select selected} functions. */
    public static ThreadFault preempt(Node node, String selection, int longestMicros) {
        Failpoint.unavailable(node).ifPresent(reason -> {
            throw new Skipped(reason);
        });
        NodeProbe probe = node.probe().orElseThrow();
        List<String> functions = probe.select(selection);
        Supplier<String> begin = () -> {
            probe.reportJvmEntries(functions);
            return threadsOf(node).preempt(longestMicros, probe.numberInSimulator(), functions);
        };
        return new ThreadFault(node, "preemption", begin, () -> probe.reportJvmEntries(List.of()));
    }

    private static SimulatedThreads threadsOf(Node node) {
        return new SimulatedThreads(((SimulatedMachine) node.machine()).name());
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String target() {
        return node.id();
    }

    @Override
    public Impact watch() {
        return () -> {
            effect = id.flatMap(threadsOf(node)::end);
            afterEnd.run();
            return effect.isPresent() ? Optional.empty() : Optional.of("it delayed no thread");
        };
    }

    @Override
    public Witness inject() {
        id = Optional.of(begin.get());
        return new Witness("the scheduler has armed it", () -> effect.orElse("it had no effect"));
    }

    /** The simulator's witness, once the fault is undone. */
    public Optional<String> effect() {
        return effect;
    }
}
