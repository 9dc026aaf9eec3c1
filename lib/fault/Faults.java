package fault;

import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import kit.Case;

/** Breaks and mends nodes by their numbers in a shell; as text, it lists what was broken so far. */
public record Faults<N extends BreakableNode>(Case c, IntFunction<N> node, Consumer<N> stop, Consumer<N> start) {
    public Faults<N> kill(int number) {
        return on(number, BreakableNode::kill);
    }

    public Faults<N> stop(int number) {
        return on(number, stop);
    }

    public Faults<N> start(int number) {
        return on(number, start);
    }

    public Faults<N> pause(int number) {
        return on(number, BreakableNode::pause);
    }

    public Faults<N> resume(int number) {
        return on(number, BreakableNode::resume);
    }

    private Faults<N> on(int number, Consumer<N> action) {
        action.accept(node.apply(number));
        return this;
    }

    @Override
    public String toString() {
        if (c.faults().isEmpty()) return "nothing is broken; kill(2), stop(2) break a node, start(2) mends it";
        return c.faults().stream()
                .map(f -> f.name() + " " + f.target() + ": " + f.witness()
                        + (f.untilMs() == null ? "" : "; undone: " + f.undone()))
                .collect(Collectors.joining("\n"));
    }
}
