package systems.engine;

import deploy.Deployment;
import deploy.NodeGroup;
import driver.EmbeddedServer;
import driver.EmbeddedServer.Guarantee;
import driver.Engine;
import driver.FaultModel;
import driver.Place;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kit.Case;
import kit.Leftovers;
import systems.own.OwnNodes;
import systems.own.OwnServer;

/** The driver of a storage library, in any language. */
public record EngineDriver(Case c, OwnServer<EmbeddedServer> own) {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    public EmbeddedServer server() {
        return own.server();
    }

    public Duration timeout() {
        return Duration.ofMillis(
                Math.round(REQUEST_TIMEOUT.toMillis() * c.options().timeScale()));
    }

    /** Prepares the hosting process as node 1. The driver gets the place that the function makes. */
    public OwnNodes addNode(Deployment deployment, String name, UnaryOperator<Place> place) {
        var group = new NodeGroup(List.of(new NodeGroup.Member(1, name, NodeGroup.NODE)));
        if (!(server() instanceof Engine)) return new OwnNodes(c, deployment, group, own, group.ids(), place);
        Path temporary = c.workspace().freshDataFolder("tmp");
        var hosted = new HostedEngine(own, temporary, c.repository().cache().resolve("servers"));
        var host = new OwnServer<>(hosted, own.name(), own.fingerprint(), own.libraries());
        var nodes = new OwnNodes(c, deployment, group, host, group.ids(), place);
        nodes.process(1).beforeEachStart(hosted::deleteTemporaryFiles);
        nodes.process(1).afterClose(() -> Leftovers.deleteTree(temporary));
        return nodes;
    }

    /** A library has no timeouts to provoke, and no handler for signals. But its threads may race. */
    public FaultModel faultModel(Place node) {
        FaultModel ofDriver = server().faultModel(node);
        Set<Guarantee> claims = server().guarantees();
        if (!claims.contains(Guarantee.CRASH_RECOVERY))
            return ofDriver.without("kill", "stop").withoutPowerLoss();
        FaultModel crashes = ofDriver.without(Stream.of("stop", "pause", "slow-disk", "stall-disk")
                        .filter(fault -> !ofDriver.added().contains(fault))
                        .toArray(String[]::new))
                .with("delay-at");
        return claims.contains(Guarantee.DURABLE_SYNC) ? crashes : crashes.withoutPowerLoss();
    }
}
