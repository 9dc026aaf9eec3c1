package systems.coordination;

import driver.CoordinationServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.ByHand;
import kit.Case;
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
    public Optional<String> builder() {
        return Optional.of("Coordination");
    }

    @Override
    public Optional<ByHand> byHand() {
        return Optional.of(new ByHand(ThisSystem::startByHand, """
            import systems.coordination.*;
            var client = cluster.lastingClient();
            """));
    }

    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        return withFaults
                ? new ByHand.Built<>(
                        Coordination.start(c, Coordination.Need.AVAILABLE_FAULTS),
                        "Coordination.start(c, Coordination.Need.AVAILABLE_FAULTS)")
                : new ByHand.Built<>(Coordination.start(c), "Coordination.start(c)");
    }

    @Override
    public Map<String, String> faults() {
        return Map.of(
                "kill",
                "754",
                "stop",
                "755",
                "pause",
                "756",
                "partition",
                "757",
                "power loss",
                "758",
                "clock skew",
                "760",
                "slow network",
                "767",
                "slow disk",
                "767",
                "upgrade",
                "759");
    }
}
