package cluster;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import kit.simulated.SimulatedNetwork;
import kit.simulated.Simulator;

/** A node as the simulator knows it, with its own clock and random streams. Internal. */
public final class SimulatedMachine implements Machine {
    private static final Map<String, Integer> USES_OF_NAMES = new ConcurrentHashMap<>();

    private final String name;
    private final boolean hasOwnHost;
    private final AtomicBoolean isOff = new AtomicBoolean();

    private SimulatedMachine(String nodeId, boolean hasOwnHost) {
        String word = nodeId.replaceAll("[\\s#]", "_");
        int use = USES_OF_NAMES.merge(word, 1, Integer::sum);
        name = use == 1 ? word : word + "#" + use;
        this.hasOwnHost = hasOwnHost;
    }

    static SimulatedMachine onSharedHost(String nodeId) {
        return new SimulatedMachine(nodeId, false);
    }

    /** The caller adds its host to the simulator's network. */
    public static SimulatedMachine onOwnHost(String nodeId) {
        return new SimulatedMachine(nodeId, true);
    }

    /** One word, which no other node of the simulation has had. */
    public String name() {
        return name;
    }

    @Override
    public void prepare(ProcessBuilder program, UnaryOperator<List<String>> withBootId) {
        if (isOff.getAndSet(false)) SimulatedNetwork.power(name, true);
        program.environment().put(Simulator.NODE_VARIABLE, name);
    }

    /** A host of its own falls silent, without closing the connections of its peers. */
    @Override
    public void powerOff() {
        Simulator.ask("machine reboot " + name);
        if (hasOwnHost && !isOff.getAndSet(true)) SimulatedNetwork.power(name, false);
    }

    @Override
    public boolean hasShownBootId() {
        return Boolean.parseBoolean(Simulator.ask("machine has-shown-boot-id " + name));
    }

    @Override
    public ClockControl clockOf(Node node) {
        return new SimulatedClock(name);
    }
}
