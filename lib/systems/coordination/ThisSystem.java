package systems.coordination;

import driver.CoordinationServer;
import java.util.List;
import java.util.Map;
import kit.FaultType;
import kit.NumberRange;
import systems.own.DrivenSystem;
import systems.own.Planted;

/** Coordination services: ZooKeeper with the recipes of Curator, or any other by its driver. */
public final class ThisSystem extends DrivenSystem<CoordinationServer> {
    public ThisSystem() {
        super(
                CoordinationServer.class,
                "Curator",
                Map.of("curator", "org.apache.curator:curator-recipes", "zookeeper", "org.apache.zookeeper:zookeeper"));
    }

    @Override
    public String kind() {
        return "coordination service";
    }

    @Override
    public NumberRange numbers() {
        return new NumberRange(751, 799);
    }

    @Override
    protected List<Planted> planted() {
        return Defects.ALL;
    }

    @Override
    public Map<FaultType, String> faults() {
        return Map.of(
                FaultType.KILL, "754",
                FaultType.STOP, "755",
                FaultType.PAUSE, "756",
                FaultType.PARTITION, "757",
                FaultType.POWER_LOSS, "758",
                FaultType.CLOCK_SKEW, "760",
                FaultType.UPGRADE, "759");
    }
}
