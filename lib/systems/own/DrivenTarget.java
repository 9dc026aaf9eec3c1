package systems.own;

import deploy.Deployment;
import driver.Told;
import hunt.AdminAction;
import hunt.Round;
import hunt.Target;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import workload.Workload;

/** A cluster of queues or locks in a hunt. Its history spans all its rounds. */
record DrivenTarget(
        Deployment deployment,
        OwnNodes nodes,
        boolean hasLeader,
        Function<Round, Workload> workload,
        Runnable finalCheck)
        implements Target {
    @Override
    public void run(Round round) throws Exception {
        round.run(List.of(workload.apply(round)));
    }

    @Override
    public void finish() {
        finalCheck.run();
    }

    @Override
    public Told status(int node) throws Exception {
        return nodes.tell(node);
    }

    @Override
    public Map<String, AdminAction> actions() {
        return nodes.actions();
    }
}
