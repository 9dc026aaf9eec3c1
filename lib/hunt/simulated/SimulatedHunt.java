package hunt.simulated;

import hunt.lifecycle.HuntState;
import hunt.lifecycle.Lifecycle;
import hunt.simulated.site.HuntedCase;
import hunt.simulated.site.RealTimeLimit;
import hunt.simulated.site.SimulatedCase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.Result;
import kit.SetupError;
import kit.SimulationOptions;
import kit.SplitCase;
import kit.UsageError;

/** The outer case of a simulated hunt (docs/reference/simulated-runs.md). Its checks are those of all runs. */
public final class SimulatedHunt {
    private SimulatedHunt() {}

    /** Empty if the case turns out to make no search. */
    public static Optional<Result> resultOf(SimulatedCase given, RealTimeLimit signal) throws IOException {
        SimulationOptions options = given.options().simulation();
        if (options.inspects() && options.replayOf().isEmpty())
            throw new UsageError("a hunt has many runs: give --pcap, --file-ops or --stop-at to the replay of one");
        var hunted = new HuntedCase(given.asHunt());
        Case.Body body = c -> {
            try (var pool = new RunPool(c, hunted)) {
                signal.watchWithoutLimit(pool::interrupt);
                run(c, pool, hunted);
            }
        };
        Result result = SplitCase.runOuter(
                given.repository(),
                given.options(),
                given.host(),
                given.seed(),
                given.folder().getParent(),
                body);
        return hunted.hasEndedWithoutHunt() ? Optional.empty() : Optional.of(result);
    }

    private static void run(Case c, RunPool pool, HuntedCase hunted) {
        Optional<Path> replayed = c.options().simulation().replayOf();
        var hunt = new HuntState(c, c.header().id(), replayed.isPresent());
        var backend = new SimulationBackend(hunt, pool);
        var lifecycle = new Lifecycle(hunt, List.of(backend));
        Optional<RunReplay> replay = replayed.map(file -> new RunReplay(hunt, backend, file));
        try {
            hunt.step(
                    "warm up",
                    () -> c.setUp(() -> backend.warmUp(
                            hunted, replay.filter(RunReplay::isOfWarmUp).isPresent())));
            if (hunted.hasEndedWithoutHunt()) return;
            if (replay.isPresent()) {
                lifecycle.replay(() -> hunt.step("replay the run", replay.get()::run));
            } else {
                hunt.unlessInterrupted(backend::repeatEarlierAttempts);
                lifecycle.search(List.of(backend));
            }
            if (hunt.isInterrupted() && !lifecycle.hasVerdict()) throw new SetupError("interrupted");
            backend.results.requireFinished();
        } finally {
            backend.results.savedRuns.announceReplays();
        }
    }
}
