package runner;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook list}. */
@Command(
        name = "list",
        description = "Lists cases with their tags and claims.",
        footer = {"  ${ROOT-COMMAND-NAME} list --system key-value", "  ${ROOT-COMMAND-NAME} list --driver MyStore.java"
        })
public final class ListCommand extends RunnerCommand {
    @Parameters(paramLabel = "CASE", arity = "0..*", description = CASES + " (default: all)")
    List<String> cases = new ArrayList<>();

    @Override
    List<String> mainOptions() {
        return List.of(
                "--tags",
                "--system",
                "--case-prefix",
                "--all-cases",
                "--failed",
                "--shard",
                "--target",
                "--driver",
                "--binary",
                "--profile");
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        asked.words = cases;
        return new RunAll(asked, out, err).list();
    }
}
