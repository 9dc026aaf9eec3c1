package simulation.machine;

import java.util.Objects;
import kit.simulated.Simulator;
import org.apache.commons.lang3.math.NumberUtils;
import simulation.kernel.Key;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimNode;
import simulation.kernel.SimThread;

/** The number of CPUs that each node sees. Runtimes size their pools by it; still only one thread runs at a time. */
public final class Cpus implements Lifecycle {
    private static final Key<Integer> COUNT = new Key<>();

    @Override
    public void programLoaded(SimThread thread) {
        thread.process()
                .variable(Simulator.CPUS_VARIABLE)
                .ifPresent(count -> thread.node().set(COUNT, Math.clamp(NumberUtils.toInt(count), 1, Byte.SIZE)));
    }

    public static int count(SimNode node) {
        return Objects.requireNonNullElse(node.get(COUNT), 1);
    }

    /** It fits into one byte. */
    static long mask(SimNode node) {
        return (1L << count(node)) - 1;
    }

    static String range(SimNode node) {
        return count(node) == 1 ? "0" : "0-" + (count(node) - 1);
    }
}
