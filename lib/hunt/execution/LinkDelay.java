package hunt.execution;

import deploy.Deployment;
import fault.kinds.SimulatedKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kit.simulated.SimulatedNetwork;
import kit.simulated.Simulator;
import search.Choices;

/** The delay between simulated nodes during the steps of a round. With it, faults meet messages that are under way. */
final class LinkDelay implements AutoCloseable {
    private final List<SimulatedNetwork.Rule> rules = new ArrayList<>();

    LinkDelay(Deployment deployment, Choices choices) {
        int delayMs = isPossible(deployment) ? choices.choose("simulated-link-ms", 0, 0, 1, 3, 10) : 0;
        if (delayMs == 0) return;
        var effect = SimulatedNetwork.Effect.delay(Duration.ofMillis(delayMs), Duration.ZERO);
        List<String> machines = deployment.ids().stream()
                .map(id -> SimulatedKind.machine(deployment, id))
                .toList();
        for (String from : machines)
            for (String to : machines) if (!from.equals(to)) rules.add(SimulatedNetwork.apply(from, to, effect));
    }

    static boolean isPossible(Deployment deployment) {
        return Simulator.isInside()
                && deployment.ids().size() > 1
                && deployment.isOnPrivateNetwork()
                && deployment.faultModel().includes("latency", true);
    }

    @Override
    public void close() {
        rules.forEach(SimulatedNetwork.Rule::release);
    }
}
