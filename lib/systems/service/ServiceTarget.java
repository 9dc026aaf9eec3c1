package systems.service;

import deploy.Deployment;
import driver.Told;
import hunt.AdminAction;
import hunt.Round;
import hunt.Target;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.UsageError;
import workload.OpHistory;

/** A service's cluster in a hunt. */
record ServiceTarget(Service service, ServiceCluster cluster, boolean isReusable, Service.HuntRound body)
        implements Target {
    @Override
    public Deployment deployment() {
        return cluster.deployment();
    }

    @Override
    public void run(Round round) throws Exception {
        body.run(cluster, round);
        OpHistory requests = cluster.traffic.sent.take();
        // the workloads of a reusable cluster have a history of their own
        if (!isReusable) round.refusals().add(requests);
        cluster.requireEvidence();
    }

    @Override
    public List<Integer> faultTargets() {
        List<Integer> ids = service.targetedRole.map(deployment()::ids).orElseGet(deployment()::ids);
        if (ids.isEmpty()) throw new UsageError("no node has the role '" + service.targetedRole.orElse("") + "'");
        return ids;
    }

    @Override
    public boolean hasLeader() {
        return service.status.isPresent();
    }

    @Override
    public Told status(int node) throws Exception {
        return hasLeader() ? service.status.orElseThrow().of(cluster.node(node)) : Told.noLeader();
    }

    @Override
    public Map<String, AdminAction> actions() {
        Map<String, AdminAction> actions = new TreeMap<>();
        service.actions.forEach((name, action) ->
                actions.put(name, (node, leader) -> action.perform(cluster.node(node), cluster.node(leader))));
        return actions;
    }
}
