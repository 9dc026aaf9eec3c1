package runner;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kit.cli.OptionGroup;
import kit.cli.OptionList;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook run}. */
@Command(
        name = "run",
        description = "Runs cases, and reports the checks that failed. This is the default command.",
        footer = {
            "  ${ROOT-COMMAND-NAME} run 013",
            "  ${ROOT-COMMAND-NAME} run 201-299 --driver MyStore.java",
            "",
            "Exit code: 0 passed, 1 a case failed, 2 usage error, 3 set-up errors only, 4 nothing selected.",
            "All options: ${ROOT-COMMAND-NAME} help --all run"
        })
public class RunCommand extends RunnerCommand {
    @Parameters(paramLabel = "CASE", arity = "0..*", description = CASES + " (default: all)")
    List<String> cases = new ArrayList<>();

    private final List<RunListener> reports;

    public RunCommand(RunListener... reports) {
        this.reports = List.of(reports);
    }

    @Override
    List<String> mainOptions() {
        return List.of(
                "--tags",
                "--system",
                "--failed",
                "--target",
                "--driver",
                "--binary",
                "--nodes",
                "--jobs",
                "--repeat",
                "--fail-fast",
                "--seed",
                "--watch",
                "--pause-on-failure",
                "--accept",
                "--format");
    }

    @Override
    boolean alsoTakes(OptionGroup group, String flag) {
        return true;
    }

    @Override
    public void validate(ParseResult parsed) {
        asked.words = new ArrayList<>(cases);
        super.validate(parsed);
        asked.options.validateSimulation();
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        return new RunAll(asked, out, err).execute(parsed.originalArgs(), reports);
    }

    /** With {@code --system} or {@code --tags}, the help shows the options that these cases add. */
    @Override
    public void showMainOptions(CommandLine parser) {
        Set<String> added = new HashSet<>(new RunOptions().shown().hidden());
        added.removeAll(asked.shown().hidden());
        if (added.isEmpty()) super.showMainOptions(parser);
        else OptionList.showGrouped(parser, option -> added.contains(option.longestName()));
    }
}
