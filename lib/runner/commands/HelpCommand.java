package runner.commands;

import java.io.PrintStream;
import java.util.Iterator;
import java.util.stream.Stream;
import kit.TestedSystems;
import kit.UsageError;
import kit.cli.Subcommand;
import kit.cli.SystemNames;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook help}. */
@Command(
        name = "help",
        description = "Shows the options of a command or of a system.",
        footer = {
            "  ${ROOT-COMMAND-NAME} help hunt",
            "  ${ROOT-COMMAND-NAME} help --all hunt",
            "  ${ROOT-COMMAND-NAME} help key-value"
        })
final class HelpCommand implements Subcommand {
    @Parameters(
            paramLabel = "TOPIC",
            arity = "0..1",
            completionCandidates = Topics.class,
            description = "${COMPLETION-CANDIDATES}")
    String topic;

    @Option(names = "--all", description = "show all options that apply; without a topic, those of run")
    boolean all;

    /** The commands and the systems. */
    static final class Topics implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            Stream<String> systems = TestedSystems.all().stream().map(system -> SystemNames.documented(system.name()));
            return Stream.concat(Stream.of(CommandName.values()).map(CommandName::word), systems)
                    .iterator();
        }
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        try {
            page().usage(out);
        } catch (UsageError e) {
            throw new UsageError("no command " + topic + ", and " + e.getMessage());
        }
        return 0;
    }

    private CommandLine page() {
        if (topic == null) return all ? pageOf(CommandName.RUN) : overview();
        return CommandName.of(topic)
                .map(this::pageOf)
                .orElseGet(() -> new SystemHelp(TestedSystems.called(topic)).page(all));
    }

    private static CommandLine overview() {
        return CasebookCommand.with(CommandName.values());
    }

    private CommandLine pageOf(CommandName name) {
        CommandLine parser = CasebookCommand.with(name).getSubcommands().get(name.word());
        Subcommand command = parser.getCommand();
        if (all) command.showAllOptions(parser);
        else command.showMainOptions(parser);
        return parser;
    }
}
