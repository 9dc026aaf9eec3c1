package systems.queue;

import driver.QueueServer;
import java.util.List;
import java.util.Map;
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
