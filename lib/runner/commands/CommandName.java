package runner.commands;

import history.files.CheckCommand;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import kit.cli.CommandText;
import kit.cli.Subcommand;
import load.LoadCommand;
import runner.CompareCommand;
import runner.DoctorCommand;
import runner.ExplainCommand;
import runner.HuntCommand;
import runner.ListCommand;
import runner.MergeCommand;
import runner.NewCase;
import runner.NewDriver;
import runner.ReplayCommand;
import runner.RunCommand;
import runner.ShellCommand;
import runner.ShrinkCommand;
import runner.WhyCommand;
import runner.bisect.BisectCommand;
import runner.install.EditorProject;
import runner.install.UninstallCommand;
import runner.report.LoadSection;
import runner.report.Reports;

/** The subcommands, in the order of the help. */
enum CommandName {
    RUN,
    LIST,
    EXPLAIN,
    SHELL,
    HUNT,
    SIMULATE,
    CRASH,
    REPLAY,
    SHRINK,
    BISECT,
    MERGE,
    WHY,
    COMPARE,
    CHECK,
    LOAD,
    NEW,
    DRIVER,
    EDIT,
    DOCTOR,
    UNINSTALL,
    COMPLETION,
    VERSION,
    HELP;

    private static final int MAX_TYPING_ERRORS = 2;

    static Optional<CommandName> of(String word) {
        if (word.equals(VersionCommand.FLAG)) return Optional.of(VERSION);
        return Stream.of(values()).filter(name -> name.word().equals(word)).findFirst();
    }

    /** The command that a mistyped word may mean. */
    static Optional<CommandName> nearest(String word) {
        return Stream.of(values())
                .filter(name -> CommandText.edits(word, name.word()) <= MAX_TYPING_ERRORS)
                .min(Comparator.comparingInt(name -> CommandText.edits(word, name.word())));
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    Subcommand create() {
        return switch (this) {
            case RUN -> new RunCommand(new Reports());
            case LIST -> new ListCommand();
            case EXPLAIN -> new ExplainCommand();
            case SHELL -> new ShellCommand();
            case HUNT -> new HuntCommand(new Reports());
            case SIMULATE -> new SimulateCommand();
            case CRASH -> new CrashCommand();
            case REPLAY -> new ReplayCommand(new Reports());
            case SHRINK -> new ShrinkCommand(new Reports());
            case BISECT -> new BisectCommand();
            case MERGE -> new MergeCommand();
            case WHY -> new WhyCommand(Reports::why);
            case COMPARE -> new CompareCommand();
            case CHECK -> new CheckCommand();
            case LOAD -> new LoadCommand(LoadSection::write);
            case NEW -> new NewCase();
            case DRIVER -> new NewDriver();
            case EDIT -> new EditorProject();
            case DOCTOR -> new DoctorCommand();
            case UNINSTALL -> new UninstallCommand();
            case COMPLETION -> new CompletionCommand();
            case VERSION -> new VersionCommand();
            case HELP -> new HelpCommand();
        };
    }
}
