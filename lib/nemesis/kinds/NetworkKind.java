package nemesis.kinds;

import deploy.Deployment;
import deploy.Network;
import java.util.List;
import java.util.Optional;
import kit.NoWitness;
import kit.Skipped;
import links.Link;
import nemesis.kinds.FaultKind.Scope;
import search.ScheduleStep;

/** A kind of fault that acts on links, and lasts until {@code heal}. */
interface NetworkKind extends FaultKind {
    /** The links that the step acts on. */
    default List<Link> links(Network network, ScheduleStep step) {
        return network.linksAround(nodes(step));
    }

    @Override
    default Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        try {
            links(deployment.network(), step);
            return Optional.empty();
        } catch (NoWitness | Skipped e) {
            return Optional.of(e.getMessage());
        }
    }

    @Override
    default Scope scope() {
        return Scope.NETWORK;
    }

    @Override
    default String undoneBy() {
        return "heal";
    }
}
