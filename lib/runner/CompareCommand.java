package runner;

import java.io.PrintStream;
import java.util.List;
import kit.Repository;
import kit.cli.Subcommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook compare}. */
@Command(
        name = "compare",
        description = "Compares runs by the contract clauses that each target satisfies.",
        footer = {"  ${ROOT-COMMAND-NAME} compare runs/20261222-024605 runs/latest"})
public final class CompareCommand implements Subcommand {
    @Parameters(
            paramLabel = "RUN",
            arity = "1..*",
            description = "the folder of a run with clause scores, such as one of 401-499")
    List<String> runs;

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        ScoreMatrix.lines(runs, Repository.find()).forEach(out::println);
        return 0;
    }
}
