package nemesis.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import java.util.Set;
import kit.Case;
import search.ScheduleStep;

/** A graceful shutdown, by SIGTERM for most servers. */
final class StopKind implements FaultKind {

    @Override
    public String name() {
        return "stop";
    }

    @Override
    public Set<String> faultNames() {
        return Set.of("stop", "interrupt");
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        node.shutDown();
        return node::launch;
    }

    @Override
    public boolean endsProcessAtOnce() {
        return true;
    }

    @Override
    public String undoneBy() {
        return "restart";
    }
}
