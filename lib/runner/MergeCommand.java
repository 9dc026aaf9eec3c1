package runner;

import hunt.corpus.CorpusMerge;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import kit.Repository;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook merge}. */
@Command(
        name = "merge",
        description = "Merges the corpora of several hunts, and reports their findings.",
        footer = {
            "  ${ROOT-COMMAND-NAME} merge shards/1 shards/2 --corpus merged",
            "",
            "Exit code: 0 no current finding, 1 a finding is new, known or unreadable, 2 usage error."
        })
public final class MergeCommand extends RunnerCommand {
    @Parameters(paramLabel = "FOLDER", arity = "1..*", description = "a corpus, or a folder of them")
    List<Path> folders;

    @Override
    List<String> mainOptions() {
        return List.of("--corpus");
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        return new CorpusMerge(asked.options.hunt().corpus(Repository.find()), out, err).run(folders);
    }
}
