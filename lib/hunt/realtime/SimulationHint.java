package hunt.realtime;

import hunt.coverage.Coverage;
import java.util.List;
import kit.Case;
import kit.ChildProcess;
import kit.SimulationOptions;
import kit.Unchecked;
import trace.Tracer;

/** Suggests {@code --simulate} after a green hunt in real time. */
public final class SimulationHint {
    private SimulationHint() {}

    /** A library gains more from its crash states, which a simulation lacks. */
    public static void give(Case c, Coverage coverage) {
        boolean suitsHunt = coverage.rounds() > 0 && !coverage.isOfLibrary() && SimulationOptions.suit(c);
        if (suitsHunt && Tracer.supportsPlatform() && hasUserNamespaces())
            c.announce("next: add " + SimulationOptions.SIMULATE + " for more faults a minute, and exact replays");
    }

    private static boolean hasUserNamespaces() {
        var trial = ChildProcess.of(List.of("unshare", "--user", "--map-current-user", "--mount", "--net", "true"));
        return Unchecked.orElse(false, () -> ChildProcess.run(trial).exitCode() == 0);
    }
}
