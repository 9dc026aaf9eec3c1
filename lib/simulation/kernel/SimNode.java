package simulation.kernel;

import java.util.List;

/** The processes of one server. A process joins a node by a variable at its exec, or inherits that of its parent. */
public final class SimNode extends Attachments {
    private final Kernel kernel;
    private final String name;

    SimNode(Kernel kernel, String name) {
        this.kernel = kernel;
        this.name = name;
    }

    /** The name of the default node is empty. */
    public String name() {
        return name;
    }

    public List<SimProcess> processes() {
        return kernel.processes().stream().filter(it -> it.node() == this).toList();
    }

    public RandomStream random(String purpose) {
        return kernel.random(purpose + " of node " + name);
    }

    @Override
    public String toString() {
        return name;
    }
}
