package hunt.simulated.entry;

import compile.CompileError;
import hunt.simulated.SimulatedHunt;
import hunt.simulated.site.NeedsCoordinator;
import hunt.simulated.site.RealTimeLimit;
import hunt.simulated.site.Replays;
import hunt.simulated.site.SavedRun;
import hunt.simulated.site.SimulatedCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kit.Case;
import kit.Header;
import kit.HuntOptions;
import kit.Options;
import kit.Repository;
import kit.Result;
import kit.SetupError;
import kit.SimulationOptions;
import kit.SimulationSite;
import kit.Unchecked;
import kit.UsageError;
import kit.Verdict;
import kit.Workspace;
import kit.cleanup.CommandEnd;
import kit.cleanup.RunFolders;
import kit.cli.CaseConsole;
import kit.text.Secrets;
import kit.verdict.InternalErrors;
import simulation.Simulation;
import simulation.machine.SandboxUnavailable;

/** The outer side of {@code --simulate}: skips what needs real time, and leaves a result however the run ends. */
public final class CaseSite implements SimulationSite {
    private static final String MEASURES_SPEED = "it measures rates and latencies, which needs real time";
    private static final Map<String, String> SKIPPED_TAGS = Map.of(
            "load", MEASURES_SPEED,
            "stress", MEASURES_SPEED,
            "leaks", "it measures memory use, which a simulation does not show");
    private static final int SHUTDOWN_LIMIT_SECONDS = 10;

    @Override
    public Result run(Repository repository, Header header, Options options, Optional<Case.Host> host) {
        options.secrets().forEach(Secrets::keep);
        long seed = options.seedOrRandom();
        Path run = options.runFolder().orElseGet(() -> Workspace.newRun(repository));
        if (options.keepArtifacts()) RunFolders.keep(run);
        Path folder = run.resolve(header.name()).toAbsolutePath();
        Unchecked.run("cannot make the folder of the case", () -> Files.createDirectories(folder));
        var console = new CaseConsole(header, options, seed, folder, host.isPresent());
        console.begin();
        Case.Host listener = host.orElse(console);
        return runUntilSignal(
                new SimulatedCase(repository, header, options, seed, folder, listener, SimulationOptions.FLAGS));
    }

    private static Result runUntilSignal(SimulatedCase c) {
        var limit = new RealTimeLimit(c.options().limit(c.header()));
        var reported = new CountDownLatch(1);
        Thread onSignal = new Thread(() -> {
            limit.interrupt();
            Unchecked.await(() -> reported.await(SHUTDOWN_LIMIT_SECONDS, TimeUnit.SECONDS));
        });
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            Result result = resultOf(c, limit);
            result.write(c.folder().resolve(SimulatedCase.RESULT));
            c.host().ended(result);
            return result;
        } finally {
            reported.countDown();
            if (limit.isInterrupted()) CommandEnd.await();
            CommandEnd.removeHook(onSignal);
        }
    }

    /** Only the case's code decides whether it hunts. Its tag saves a start of the JVM. */
    private static Result simulate(SimulatedCase c, RealTimeLimit limit) throws IOException {
        Optional<Result> hunted = seemsToHunt(c) ? SimulatedHunt.resultOf(c, limit) : Optional.empty();
        if (hunted.isPresent()) return hunted.get();
        try {
            return Replays.resultOf(c, limit);
        } catch (NeedsCoordinator _) {
            return SimulatedHunt.resultOf(c, limit).orElseThrow();
        }
    }

    private static boolean seemsToHunt(SimulatedCase c) {
        Optional<SavedRun> replayed = c.options().simulation().replayOf().map(SavedRun::read);
        if (replayed.isPresent()) return replayed.get().huntRun().isPresent();
        return c.header().tags().contains(HuntOptions.TAG)
                && c.options().log().schedule().isEmpty();
    }

    private static Result resultOf(SimulatedCase c, RealTimeLimit limit) {
        for (String tag : c.header().tags())
            if (SKIPPED_TAGS.containsKey(tag)) return c.unfinished(Verdict.SKIP, SKIPPED_TAGS.get(tag));
        Optional<String> obstacle = Simulation.missingPrerequisite();
        if (obstacle.isPresent()) return c.unfinished(Verdict.SKIP, "this machine cannot simulate: " + obstacle.get());
        try {
            return simulate(c, limit);
        } catch (SandboxUnavailable e) {
            return c.simulatorFailed(e.getMessage());
        } catch (SetupError | UsageError | CompileError e) {
            return c.unfinished(Verdict.ERROR, e.getMessage());
        } catch (IOException | RuntimeException e) {
            return c.simulatorFailed(e + InternalErrors.keep(e, c.folder()));
        }
    }
}
