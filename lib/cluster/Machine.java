package cluster;

import java.util.List;
import kit.simulated.Simulator;

/** The real or simulated machine on which the programs of one local node run. Internal. */
public sealed interface Machine permits GuardedMachine, RealMachine, SimulatedMachine {
    /** A machine that shares its network addresses with the case. */
    static Machine ofCase(String nodeId) {
        return Simulator.isInside() ? SimulatedMachine.onSharedHost(nodeId) : new RealMachine(List.of());
    }

    /** Makes the program start on this machine, which has power from now on. */
    void prepare(ProcessBuilder program);

    /** Precedes the kill of a power loss. */
    void powerOff();

    ClockControl clockOf(Node node);
}
