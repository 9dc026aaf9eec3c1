package benchmark;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kit.Repository;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.Commands;
import kit.cli.Minutes;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import runner.RunAll;
import runner.Shard;

/** The command line of tests/tools/find_bugs.java. */
@Command(
        sortOptions = false,
        description = "Runs the default hunts on releases with known bugs, and prints the score as Markdown.")
public final class Benchmark {
    @Option(names = "--subset", description = "only the products of the 20-minute subset")
    boolean subset;

    @Option(names = "--only", split = ",", paramLabel = "NAME", description = "products or releases: etcd,h2@2.5.252")
    List<String> only = new ArrayList<>();

    @Option(
            names = "--shard",
            paramLabel = "K/N",
            converter = Shard.Converter.class,
            description = "only the Kth of N parts of the releases")
    Shard shard = new Shard(1, 1);

    @Option(
            names = "--minutes",
            paramLabel = "N",
            converter = Minutes.class,
            description = "the time for each hunt (default: 1)")
    Duration budget = Duration.ofMinutes(1);

    @Option(names = "--seeds", paramLabel = "N", description = "hunt each release with the seeds 1 to N (default: 1)")
    int seeds = 1;

    @Option(names = "--min", paramLabel = "N", description = "exit with 1 if fewer bugs are found (default: 0)")
    int leastBugs;

    @Option(names = "--simulate", description = "hunt in simulation")
    boolean simulated;

    @Option(
            names = "--results",
            paramLabel = "FOLDER",
            description = "where results are saved and resumed (default: runs/benchmark)")
    Path folder;

    @Option(
            names = "--report",
            split = ",",
            paramLabel = "FOLDER",
            description = "merge and print the results in these folders; hunt nothing")
    List<Path> reported = new ArrayList<>();

    @Option(names = "--bugs", paramLabel = "FILE", description = "the data file (default: tests/tools/real-bugs.yaml)")
    Path bugFile;

    @Parameters(
            paramLabel = "SUBJECTS WORD",
            description = {
                "instead, run the cases that the words select on each line of the file SUBJECTS:",
                "GROUP NAME [VARIABLE=VALUE]... FLAG..."
            })
    List<String> subjectsAndWords = new ArrayList<>();

    private final Repository repository;
    private final Hunter hunter;
    private final PrintStream out;
    private final PrintStream err;

    public Benchmark(Repository repository) {
        this(repository, new DefaultHunter(repository), System.out, System.err);
    }

    Benchmark(Repository repository, Hunter hunter, PrintStream out, PrintStream err) {
        this.repository = repository;
        this.hunter = hunter;
        this.out = out;
        this.err = err;
        folder = repository.runs().resolve("benchmark");
        bugFile = repository.root().resolve("tests/tools/real-bugs.yaml");
    }

    /** Runs the command and returns its exit code. */
    public int execute(String... args) {
        CommandLine cli =
                new CommandLine(this).setStopAtPositional(true).setCommandName("./jbang tests/tools/find_bugs.java");
        return Commands.execute(
                cli,
                args,
                err,
                () -> cli.usage(out),
                parsed -> subjectsAndWords.isEmpty() ? score(parsed) : runSubjects(parsed));
    }

    private int runSubjects(CommandLine.ParseResult parsed) {
        if (subjectsAndWords.size() < 2 || !parsed.matchedOptions().isEmpty())
            throw new UsageError(
                    "give either options, or a file of subjects and the words that select cases; see --help");
        List<String> words = subjectsAndWords.subList(1, subjectsAndWords.size());
        new SubjectList(repository, words, out).run(Path.of(subjectsAndWords.getFirst()));
        return 0;
    }

    private int score(CommandLine.ParseResult parsed) {
        if (!budget.isPositive()) throw new UsageError("--minutes must be more than 0");
        if (seeds < 1) throw new UsageError("--seeds must be at least 1");
        for (String option : List.of("--minutes", "--seeds", "--simulate", "--results"))
            if (!reported.isEmpty() && parsed.hasMatchedOption(option))
                throw new UsageError("--report hunts nothing: leave " + option + " out");
        List<Bug> bugs = BugFile.read(bugFile);
        List<Release> all = bugs.stream().flatMap(Bug::releases).distinct().toList();
        List<Release> selected = select(all);
        if (selected.isEmpty()) {
            err.println("no release is selected");
            return RunAll.NOTHING_SELECTED;
        }
        var score = new Score(bugs, selected, reported.isEmpty() ? hunt(selected, all) : merge(all));
        new ScoreReport(score, out).print();
        if (score.foundBugs() >= leastBugs) return score.exitCode();
        err.println("only " + score.foundBugs() + " bugs were found, and --min asks for " + leastBugs);
        return 1;
    }

    private List<Release> select(List<Release> all) {
        for (String name : only)
            if (all.stream().noneMatch(release -> isNamed(release, name)))
                throw new UsageError("--only " + name + " matches none of "
                        + all.stream().map(Release::name).toList());
        List<Release> wanted = all.stream()
                .filter(release -> !subset || release.product().inSubset())
                .filter(release -> only.isEmpty() || only.stream().anyMatch(name -> isNamed(release, name)))
                .toList();
        return IntStream.range(0, wanted.size())
                .filter(index -> index % shard.of() == shard.number() - 1)
                .mapToObj(wanted::get)
                .toList();
    }

    private static boolean isNamed(Release release, String name) {
        return release.name().equals(name) || release.product().name().equals(name);
    }

    private SavedResults merge(List<Release> all) {
        for (Path given : reported) if (!Files.isDirectory(given)) throw new UsageError(given + ": no such folder");
        return SavedResults.read(reported, all);
    }

    private SavedResults hunt(List<Release> selected, List<Release> all) {
        Unchecked.run("cannot create " + folder, () -> Files.createDirectories(folder));
        SavedResults results = SavedResults.read(List.of(folder), all);
        Conditions conditions = currentConditions(all);
        results.require(conditions, "this run");
        List<Trial> trials =
                selected.stream().map(results::trials).flatMap(List::stream).toList();
        List<Trial> due = trials.stream()
                .filter(trial -> !results.of(trial).status().wasHunted())
                .toList();
        err.println(due.size() + " of " + trials.size() + " hunts to run; results in " + repository.shown(folder));
        for (Trial trial : due) {
            err.print(trial.name() + ": ");
            HuntResult result = hunter.hunt(trial, conditions, folder.resolve(trial.name()));
            err.println(result.describe() + "; findings: " + result.findings().size());
            results.require(currentConditions(all), "the checkout has changed, and now");
            results.save(folder, trial, result);
        }
        return results;
    }

    private Conditions currentConditions(List<Release> all) {
        return Conditions.of(repository.root(), all, budget, seeds, simulated);
    }
}
