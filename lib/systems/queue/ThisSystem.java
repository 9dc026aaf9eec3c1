package systems.queue;

import driver.QueueServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.ByHand;
import kit.Case;
import kit.NumberRange;
import systems.own.DrivenSystem;
import systems.own.Planted;

/** Message queues: Apache Artemis, or any other by its driver. */
public final class ThisSystem extends DrivenSystem<QueueServer> {
    public ThisSystem() {
        super(QueueServer.class, "Artemis", Map.of("artemis", "org.apache.artemis:artemis-server"));
    }

    @Override
    public String kind() {
        return "message queue";
    }

    @Override
    public NumberRange numbers() {
        return new NumberRange(701, 749);
    }

    @Override
    protected List<Planted> planted() {
        return Defects.ALL;
    }

    @Override
    public Optional<String> builder() {
        return Optional.of("Queues");
    }

    @Override
    public Optional<ByHand> byHand() {
        return Optional.of(new ByHand(ThisSystem::startByHand, """
            import driver.QueueServer.*;
            import systems.queue.*;
            var queues = cluster;
            var client = cluster.client();
            """));
    }

    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        if (!withFaults) return new ByHand.Built<>(Queues.start(c), "Queues.start(c)");
        Queues queues = Queues.start(c, Queues.Need.AVAILABLE_FAULTS);
        if (!queues.deployment().hasLinks())
            c.note("the nodes have no links, so only client.cut() and client.silence() break the network");
        return new ByHand.Built<>(queues, "Queues.start(c, Queues.Need.AVAILABLE_FAULTS)");
    }

    @Override
    public Map<String, String> faults() {
        return Map.of(
                "kill",
                "704",
                "stop",
                "705",
                "pause",
                "706",
                "partition",
                "707",
                "power loss",
                "708",
                "slow network",
                "717",
                "slow disk",
                "717",
                "upgrade",
                "709");
    }
}
