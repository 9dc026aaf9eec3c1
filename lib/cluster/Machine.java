package cluster;

import java.util.List;
import java.util.function.UnaryOperator;
import kit.simulated.Simulator;

/** The real or simulated machine on which the programs of one local node run. Internal. */
public sealed interface Machine permits GuardedMachine, RealMachine, SimulatedMachine {
    /** A machine that shares its network addresses with the case. */
    static Machine ofCase(String nodeId) {
        return Simulator.isInside() ? SimulatedMachine.onSharedHost(nodeId) : new RealMachine(List.of());
    }

    /**
     * Makes the program start on this machine, which has power from now on.
     *
     * @param withBootId wraps a command so that it sees the node's boot id, for which it needs to mount
     */
    void prepare(ProcessBuilder program, UnaryOperator<List<String>> withBootId);

    /** Precedes the kill of a power loss. */
    void powerOff();

    /** Whether a program is known to have read the boot id, which a power loss changes. */
    default boolean hasShownBootId() {
        return false;
    }

    ClockControl clockOf(Node node);
}
