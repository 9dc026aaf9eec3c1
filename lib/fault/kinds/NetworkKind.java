package fault.kinds;

import deploy.Deployment;
import deploy.Network;
import java.util.List;
import java.util.Optional;
import kit.NoWitness;
import kit.SetupError;
import kit.Skipped;
import links.Link;
import search.ScheduleStep;

/** A kind of fault that acts on links, and lasts until {@code heal}. */
abstract class NetworkKind extends FaultKind {
    NetworkKind(FaultDescription description) {
        super(description);
    }

    /** The links that the step acts on. */
    List<Link> links(Network network, ScheduleStep step) {
        return network.linksAround(syntax().nodes(step));
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        try {
            links(deployment.network(), step);
            return Optional.empty();
        } catch (NoWitness | Skipped | SetupError e) {
            return Optional.of(e.getMessage());
        }
    }
}
