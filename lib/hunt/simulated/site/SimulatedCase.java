package hunt.simulated.site;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kit.Case;
import kit.Few;
import kit.Header;
import kit.Options;
import kit.Repository;
import kit.Result;
import kit.SimulationOptions;
import kit.Verdict;
import kit.cli.CommandText;
import kit.cli.FailureText;
import kit.text.Secrets;
import simulation.machine.MachineCalls;

/**
 * A case that is to be simulated.
 *
 * @param seed decides the case's steps, and is the scheduler's first seed
 * @param folder the case's folder in the outer run
 * @param outerFlags those that only the outer JVM applies
 */
public record SimulatedCase(
        Repository repository,
        Header header,
        Options options,
        long seed,
        Path folder,
        Case.Host host,
        List<String> outerFlags) {
    public static final String RESULT = "result.json";

    /** No run of a hunt depends on these. */
    private static final List<String> COORDINATOR_FLAGS = List.of(
            "--minutes", "--shrink-minutes", "--keep-going", "--corpus", "--no-corpus", "--runs", "--keep-artifacts");

    public SimulatedCase asHunt() {
        List<String> flags =
                Stream.concat(outerFlags.stream(), COORDINATOR_FLAGS.stream()).toList();
        return new SimulatedCase(repository, header, options, seed, folder, host, flags);
    }

    /** The given flags in a fixed order, without the outer ones and these. */
    List<String> flagsWithout(String... others) {
        return options.sortedFlagsWithout(
                Stream.concat(outerFlags.stream(), Stream.of(others)).toList());
    }

    void nameHiddenPaths(MachineCalls machine) {
        List<String> paths = machine.hiddenPaths().stream().map(Path::toString).toList();
        if (paths.isEmpty()) return;
        host.prepares(
                "the simulation does not have " + Few.of(paths) + "; name such a path in a variable of --pass-env");
    }

    /** A result without checks. */
    public Result unfinished(Verdict verdict, String reason) {
        return Result.broken(header, options.target(header), verdict, Secrets.mask(reason))
                .with(seed, List.of());
    }

    public Result simulatorFailed(String cause) {
        return unfinished(Verdict.ERROR, noVerdict(cause));
    }

    String noVerdict(String cause) {
        String start = CommandText.aCase(header.file(), header.isOwn());
        String inRealTime = FailureText.again(start, seed, flagsWithout(SimulationOptions.SIMULATE));
        return "the simulation gave no verdict: " + cause + "\nin real time: " + inRealTime;
    }
}
