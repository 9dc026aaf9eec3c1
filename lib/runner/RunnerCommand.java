package runner;

import java.util.List;
import kit.TestedSystems;
import kit.UsageError;
import kit.cli.CommandText;
import kit.cli.OptionGroup;
import kit.cli.OptionList;
import kit.cli.Subcommand;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** A command that takes some of the options of a run. */
abstract class RunnerCommand implements Subcommand {
    static final String CASES = "numbers, ranges, names or files: 013, 1,4,101-136, mine.java";

    @Mixin
    final RunOptions asked = new RunOptions();

    /** The options that the help shows. */
    abstract List<String> mainOptions();

    /** Whether an option applies although it is not a main one. */
    boolean alsoTakes(OptionGroup group, String flag) {
        return false;
    }

    private boolean applies(OptionSpec option) {
        return mainOptions().contains(option.longestName()) || alsoTakes(OptionGroup.of(option), option.longestName());
    }

    @Override
    public CommandLine parser() {
        var parser = new CommandLine(this);
        TestedSystems.all().forEach(system -> asked.options.takeOwnOf(system, parser.getCommandSpec()));
        return parser;
    }

    @Override
    public void validate(ParseResult parsed) {
        String command = parsed.commandSpec().name();
        for (OptionSpec option : parsed.matchedOptionsSet())
            if (!applies(option))
                throw new UsageError(option.longestName() + " does not apply to " + command + "; see "
                        + CommandText.command("help --all " + command));
        asked.requireSense();
        asked.options.given(parsed, List.of("--seed", "--run-folder"));
    }

    @Override
    public void showMainOptions(CommandLine parser) {
        OptionList.show(parser, mainOptions());
    }

    @Override
    public void showAllOptions(CommandLine parser) {
        OptionList.showGrouped(parser, this::applies);
    }
}
