package systems.coordination;

import driver.CoordinationServer;
import java.util.List;
import java.util.Map;
import kit.ByHand;
import kit.Case;
import systems.own.DrivenSystem;
import systems.own.Planted;

/** Coordination services: ZooKeeper with the recipes of Curator, or any other by its driver. */
public final class ThisSystem extends DrivenSystem<CoordinationServer> {
    public ThisSystem() {
        super("coordination service", 751, 799, CoordinationServer.class);
        useDriver(
                "Curator",
                Map.of("curator", "org.apache.curator:curator-recipes", "zookeeper", "org.apache.zookeeper:zookeeper"));
        builder = "Coordination";
        byHand = new ByHand(ThisSystem::startByHand, """
            import systems.coordination.*;
            var client = cluster.lastingClient();
            """);
        faults = Map.of(
                "kill", "754",
                "stop", "755",
                "pause", "756",
                "partition", "757",
                "power loss", "758",
                "clock skew", "760",
                "slow network", "767",
                "slow disk", "767",
                "upgrade", "759");
    }

    @Override
    protected List<Planted> planted() {
        return Defects.ALL;
    }

    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        return withFaults
                ? new ByHand.Built<>(
                        Coordination.start(c, Coordination.Need.AVAILABLE_FAULTS),
                        "Coordination.start(c, Coordination.Need.AVAILABLE_FAULTS)")
                : new ByHand.Built<>(Coordination.start(c), "Coordination.start(c)");
    }
}
