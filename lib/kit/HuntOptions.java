package kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.cli.OptionUsage;
import picocli.CommandLine.Option;

/** The options of hunts (docs/hunting.md#options). */
public final class HuntOptions {
    /** The tag of cases that hunt. */
    public static final String TAG = "hunt";
    /** The default folder of the corpus. */
    public static final String CORPUS = "hunt-corpus";

    private static final Set<String> FLAGS = Set.of(
            "--minutes",
            "--rounds",
            "--shrink-minutes",
            "--schedule",
            "--faults",
            "--choose",
            "--keep-going",
            "--no-probes",
            "--corpus",
            "--no-corpus");

    OptionUsage usage = new OptionUsage();

    @Option(
            names = "--faults",
            paramLabel = "A,B",
            split = ",",
            description = "the faults of a hunt, such as kill,cut; 'standard' stands for the server's fault model")
    List<String> faults = new ArrayList<>();

    @Option(
            names = "--choose",
            paramLabel = "NAME=VALUE",
            description = "pin a setting that a hunt would choose at random")
    Map<String, String> choices = new LinkedHashMap<>();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "end a hunt after N rounds, or N simulated runs, if time is left")
    int rounds = Integer.MAX_VALUE;

    @Option(names = "--keep-going", description = "continue the hunt after a finding, and group duplicates")
    boolean keepGoing;

    @Option(names = "--no-probes", description = "hunt without failpoints and function coverage")
    boolean noProbes;

    @Option(
            names = "--corpus",
            paramLabel = "FOLDER",
            description = "where hunts keep findings and coverage (default: hunt-corpus; none with --seed)")
    Path corpus;

    @Option(names = "--no-corpus", description = "hunt without reading or writing a corpus")
    boolean noCorpus;

    @Option(names = "--retry-of", hidden = true, description = "folder of an earlier attempt, given by the runner")
    List<Path> earlierAttempts = new ArrayList<>();

    /** The flags that a system with a hunt shows in its help. */
    public static Set<String> flagsAnd(Set<String> own) {
        return Stream.concat(FLAGS.stream(), own.stream()).collect(Collectors.toSet());
    }

    public List<Path> earlierAttempts() {
        return earlierAttempts;
    }

    public List<String> faults() {
        return usage.read("--faults", faults);
    }

    public Map<String, String> choices() {
        return usage.read("--choose", choices);
    }

    public boolean usesProbes() {
        return !usage.read("--no-probes", noProbes);
    }

    public int rounds() {
        if (rounds < 1) throw new UsageError("--rounds must be at least 1, not " + rounds);
        return usage.read("--rounds", rounds);
    }

    public boolean keepGoing() {
        return usage.read("--keep-going", keepGoing);
    }

    /** Whether a hunt has a corpus, given whether it has one unless an option says otherwise. */
    public boolean usesCorpus(boolean byDefault) {
        if (noCorpus && corpus != null) throw new UsageError("give --corpus or --no-corpus, not both");
        return !usage.read("--no-corpus", noCorpus) && (byDefault || corpus != null);
    }

    public Path corpus(Repository repository) {
        if (usage.read("--corpus", corpus) == null) return repository.folder().resolve(CORPUS);
        if (Files.exists(corpus) && !Files.isDirectory(corpus))
            throw new UsageError("--corpus " + corpus + " is not a folder");
        return corpus.toAbsolutePath();
    }
}
