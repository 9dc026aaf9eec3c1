package hunt.execution;

import cluster.SimulatedMachine;
import deploy.Deployment;
import kit.simulated.Simulator;

/** Lets the simulator skip steps. A run that knew of this in advance would differ from its start. */
public final class StepGate {
    public static final String SERVICE = "steps";
    public static final String NEXT = "next";
    public static final String NODE = "node";

    private static volatile boolean isInUse;

    private StepGate() {}

    /** Only the simulator of a hunt has the service. */
    public static void use() {
        isInUse = true;
    }

    /** Tells the simulator the numbers by which a story names the nodes. */
    static void roundBegins(Deployment deployment) {
        if (!isInUse) return;
        for (int id : deployment.ids())
            if (deployment.node(id).process().machine() instanceof SimulatedMachine machine)
                Simulator.ask(SERVICE + " " + NODE + " " + machine.name() + " " + id);
    }

    static boolean admitsNext() {
        return !isInUse || Boolean.parseBoolean(Simulator.ask(SERVICE + " " + NEXT));
    }
}
