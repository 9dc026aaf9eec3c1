package systems.queue;

import driver.QueueServer;
import java.util.List;
import java.util.Map;
import kit.ByHand;
import kit.Case;
import systems.own.DrivenSystem;
import systems.own.Planted;

/** Message queues: Apache Artemis, or any other by its driver. */
public final class ThisSystem extends DrivenSystem<QueueServer> {
    public ThisSystem() {
        super("message queue", 701, 749, QueueServer.class);
        useDriver("Artemis", Map.of("artemis", "org.apache.artemis:artemis-server"));
        builder = "Queues";
        byHand = new ByHand(ThisSystem::startByHand, """
            import driver.QueueServer.*;
            import systems.queue.*;
            var queues = cluster;
            var client = cluster.client();
            """);
        faults = Map.of(
                "kill", "704",
                "stop", "705",
                "pause", "706",
                "partition", "707",
                "power loss", "708",
                "slow network", "717",
                "slow disk", "717",
                "upgrade", "709");
    }

    @Override
    protected List<Planted> planted() {
        return Defects.ALL;
    }

    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        if (!withFaults) return new ByHand.Built<>(Queues.start(c), "Queues.start(c)");
        Queues queues = Queues.start(c, Queues.Need.AVAILABLE_FAULTS);
        if (!queues.deployment().hasLinks())
            c.note("the nodes have no links, so only client.cut() and client.silence() break the network");
        return new ByHand.Built<>(queues, "Queues.start(c, Queues.Need.AVAILABLE_FAULTS)");
    }
}
