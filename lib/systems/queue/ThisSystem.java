package systems.queue;

import driver.QueueServer;
import java.util.List;
import java.util.Map;
import kit.FaultType;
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
    public Map<FaultType, String> faults() {
        return Map.of(
                FaultType.KILL, "704",
                FaultType.STOP, "705",
                FaultType.PAUSE, "706",
                FaultType.PARTITION, "707",
                FaultType.POWER_LOSS, "708",
                FaultType.UPGRADE, "709");
    }
}
