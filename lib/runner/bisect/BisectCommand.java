package runner.bisect;

import hunt.finding.FindingFile;
import hunt.finding.Rate;
import hunt.finding.ReplayFlags;
import hunt.finding.SavedFinding;
import hunt.simulated.site.SavedRun;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Repository;
import kit.Unchecked;
import kit.UsageError;
import kit.cleanup.Lifeline;
import kit.cleanup.RunFolders;
import kit.cli.Subcommand;
import kit.text.ResultFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook bisect}. */
@Command(
        name = "bisect",
        description = {
            "Finds the first release or commit that shows a finding.",
            "Run it in the folder where the hunt ran."
        },
        footer = {
            "  ${ROOT-COMMAND-NAME} bisect runs/latest/248_kv_hunt --good v1.0 --build 'go build'",
            "  ${ROOT-COMMAND-NAME} bisect runs/latest/248_kv_hunt --releases 1.1.0,1.1.1,1.1.2",
            "",
            "Exit code: 0 one version was named, 1 none or several, 2 usage error, 3 set-up error."
        })
public final class BisectCommand implements Subcommand {
    @Parameters(index = "0", paramLabel = "FINDING", description = FindingFile.FORMS)
    Path given;

    @Parameters(
            index = "1..*",
            paramLabel = "FLAG",
            description = "after --: flags for each replay; {release} is replaced")
    List<String> flags = new ArrayList<>();

    @Option(names = "--releases", split = ",", paramLabel = "RELEASE", description = "from a good release to a bad one")
    List<String> releases = new ArrayList<>();

    @Option(names = "--good", paramLabel = "COMMIT", description = "a commit without the bug")
    String good;

    @Option(names = "--bad", paramLabel = "COMMIT", description = "a commit with the bug (default: HEAD)")
    String bad = "HEAD";

    @Option(names = "--build", paramLabel = "COMMAND", description = "builds a commit, which is skipped if that fails")
    String build = "";

    @Option(
            names = "--confidence",
            paramLabel = "PERCENT",
            description = "decides how often a good version is replayed (default: 95)")
    double confidence = 95;

    private final Path folder;

    public BisectCommand() {
        this(Path.of("").toAbsolutePath());
    }

    BisectCommand(Path folder) {
        this.folder = folder;
    }

    @Override
    public void validate(ParseResult parsed) {
        if (releases.isEmpty() == (good == null))
            throw new UsageError("give either --releases OLD,…,NEW or --good COMMIT");
        if (good == null && !(build.isEmpty() && bad.equals("HEAD")))
            throw new UsageError("--build and --bad are for commits, and need --good");
        if (!(confidence >= 50 && confidence < 100))
            throw new UsageError("--confidence is a percentage from 50 to below 100");
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        given = RunFolders.resolveLatest(folder.resolve(given));
        SavedFinding finding = FindingFile.read(given);
        var invocation = new Versions.Invocation(
                folder,
                finding.origin().hunt(),
                new ReplayFlags(finding.origin().flags()).with(flags));
        requireFiles(invocation);
        if (invocation.flags().words().stream().anyMatch(word -> word.contains("***")))
            throw new UsageError("give the masked flags again, after --: "
                    + String.join(" ", invocation.flags().words()));
        Path scratch = Lifeline.get().newFolder("casebook-bisect-");
        try {
            Path ledger = finding.origin().ledger();
            if (Files.exists(folder.resolve(ledger)))
                Unchecked.run(
                        () -> ResultFile.replace(scratch.resolve(ledger), Files.readAllBytes(folder.resolve(ledger))));
            Versions versions = good == null
                    ? new ReleaseRange(releases, invocation)
                    : new CommitRange(good, bad, build, invocation, scratch);
            Rate rate = finding.recipe().rate();
            out.println(finding.title() + ", " + rate);
            return new Bisection(
                                    versions,
                                    new FindingReplayer(Repository.find(), finding, savedRun(finding), scratch),
                                    rate,
                                    1 - confidence / 100,
                                    out)
                            .run()
                    ? 0
                    : 1;
        } finally {
            Leftovers.deleteTree(scratch);
        }
    }

    private Optional<Path> savedRun(SavedFinding finding) {
        Path place = FindingFile.folderOf(given).toAbsolutePath();
        return Optional.of(SavedRun.fileIn(place, finding.sighting().cluster())).filter(Files::exists);
    }

    private static void requireFiles(Versions.Invocation invocation) {
        Stream.concat(
                        Stream.of(invocation.hunt()).filter(hunt -> hunt.endsWith(".java")),
                        invocation.flags().value("--driver").stream())
                .filter(path ->
                        !path.contains("{") && !Files.exists(invocation.folder().resolve(path)))
                .findFirst()
                .ifPresent(path -> {
                    throw new UsageError(path + " is not here: run this in the folder where the hunt ran");
                });
    }
}
