package kit;

import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * How {@code casebook shell} starts the servers of one kind.
 *
 * @param script imports and declarations in Java; {@code c} and {@code cluster} are bound already
 */
public record ByHand(Starter starter, String script) {
    @FunctionalInterface
    public interface Starter {
        /** With faults, the cluster has links and lossy disks as far as the server and the machine allow. */
        Built<?> start(Case c, boolean withFaults);
    }

    /** A builder or a cluster, with the expression that makes it in a saved case. */
    public record Built<T>(T value, String source) {
        /** Calls a method of the builder, if that is wanted. */
        public Built<T> with(boolean wanted, String call, UnaryOperator<T> method) {
            return wanted ? then(call, method) : this;
        }

        public <R> Built<R> then(String call, Function<T, R> method) {
            return new Built<>(method.apply(value), source + "." + call);
        }
    }
}
