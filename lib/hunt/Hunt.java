package hunt;

import deploy.remote.RemoteSite;
import hunt.clusters.Clusters;
import hunt.inner.InnerRun;
import hunt.lifecycle.Backend;
import hunt.lifecycle.GivenSteps;
import hunt.lifecycle.HuntState;
import hunt.lifecycle.Lifecycle;
import hunt.realtime.RealTimeBackend;
import hunt.realtime.SimulationHint;
import hunt.states.CrashStateBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.Skipped;
import kit.UsageError;
import kit.simulated.Simulator;

/**
 * Searches for a broken guarantee (docs/hunting.md). Each cluster gets drawn settings, and each of its rounds a few drawn
 * faults and operations. A finding is printed at once, shrunk, and written as a case.
 */
public final class Hunt {
    private Hunt() {}

    /** Hunts for {@code --minutes}, or replays the steps of {@code --schedule} or of a {@link Replay}. */
    public static void run(Case c, Target.Factory factory) {
        if (!c.options().at().isEmpty())
            throw new Skipped("a hunt starts clusters of its own, and the server of --at runs already");
        if (RemoteSite.of(c).filter(RemoteSite::isJoined).isPresent())
            throw new Skipped("a hunt needs empty clusters, and that of --on runs already");
        if (c.keepsServers()) throw new UsageError("a hunt ends each of its clusters: leave --keep-running out");
        if (c.options().pauseOnFailure())
            throw new UsageError("a hunt cannot pause between its timed faults: leave --pause-on-failure out");
        c.trail().logExchanges(false);
        Optional<Replay> replay = Replay.requested(c);
        var hunt = new HuntState(c, Replay.huntId(c), replay.isPresent());
        var clusters = new Clusters(c, Round::new, factory, hunt.findings);
        var states = new CrashStateBackend(hunt, factory);
        if (Simulator.isInside() && replay.isEmpty()) followOrders(c, clusters, states);
        else runHere(hunt, replay, clusters, states);
    }

    /** The life cycle of a simulated hunt is in the outer JVM. */
    private static void followOrders(Case c, Clusters clusters, CrashStateBackend states) {
        var run = InnerRun.begin(c, clusters, clusters.findings);
        if (states.isWanted()) states.search(0); // says why a simulation has none
        run.warmUpAndFollowOrder();
    }

    private static void runHere(HuntState hunt, Optional<Replay> replay, Clusters clusters, CrashStateBackend states) {
        var realTime = new RealTimeBackend(hunt, clusters);
        var lifecycle = new Lifecycle(hunt, List.of(states, realTime));
        hunt.c.onInterrupt(() -> {
            clusters.interrupted();
            states.interrupted();
            return lifecycle.concludeEarly();
        });
        if (replay.isPresent()) {
            GivenSteps steps = replay.get().givenTo(hunt.c);
            lifecycle.replay(() -> steps.run(hunt, lifecycle.backendOf(steps.script()), hunt.coverage));
            return;
        }
        List<Backend> phases = new ArrayList<>();
        if (states.isWanted()) phases.add(states);
        if (!states.isAlone()) phases.add(realTime);
        lifecycle.search(phases);
        if (!hunt.hasFailed() && lifecycle.hasVerdict()) SimulationHint.give(hunt.c, hunt.coverage);
    }
}
