package runner.commands;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import benchmark.Benchmark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kit.Header;
import kit.Leftovers;
import kit.Options;
import kit.Repository;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.Commands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;
import runner.CaseFile;
import runner.Selection;
import runner.Selector;
import runner.install.Install;
import suite.TestCommand;

/** Each command line in a help text or in the manual parses, and names cases that exist. */
@Tag("long")
class ShownCommandsTest {
    private static final Repository REPOSITORY = Repository.find();
    private static final List<CaseFile> CASES = CaseFile.all(REPOSITORY);

    @Test
    void theCommandsOfTheManualParse() {
        List<ShownCommand> shown = Stream.concat(
                        Stream.of("README.md", "AGENTS.md", "Makefile").map(REPOSITORY.root()::resolve),
                        Leftovers.tree(REPOSITORY.root().resolve("docs"))
                                .filter(file -> file.toString().matches(".*\\.(md|ya?ml)")))
                .flatMap(file -> ShownCommand.allIn(Unchecked.get(() -> TextFile.of(file))).stream())
                .toList();
        assertThat(shown, hasSize(greaterThan(200)));
        assertThat(problems(shown), is(empty()));
    }

    @Test
    void theCommandsOfTheHelpParse() {
        var text = new StringBuilder(Invocation.output("help"));
        for (String topic : new HelpCommand.Topics()) text.append(Invocation.output("help " + topic));
        List<ShownCommand> shown = ShownCommand.allIn(text.toString().replaceAll("(?m)^Usage: .*", ""));
        assertThat(shown, hasSize(greaterThan(50)));
        assertThat(problems(shown), is(empty()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Run `casebook hnut`.",
                "    ./jbang run_all.java list \\\n --jobs 2",
                "    casebook why  # or: casebook 013 why",
                "    casebook help nothing",
                "| `./jbang cases/013_s3_gateway_basic.java --list` |"
            })
    void aWrongCommandIsNoticed(String text) {
        assertThat(problems(ShownCommand.allIn(text)), hasSize(1));
    }

    private static List<String> problems(List<ShownCommand> shown) {
        List<String> problems = new ArrayList<>();
        for (ShownCommand command : Set.copyOf(shown)) {
            try {
                parse(command.script(), command.arguments().toArray(String[]::new));
            } catch (UsageError | CommandLine.ParameterException e) {
                problems.add("\n" + command + ": " + e.getMessage());
            }
        }
        return problems;
    }

    private static void parse(String script, String[] args) {
        switch (script) {
            case "run_all.java" -> requireKnownNames(Commands.parse(CasebookCommand.parserFor(args), args));
            case "install.java" -> new CommandLine(new Install()).parseArgs(args);
            case "run_tests.java" -> new CommandLine(TestCommand.class).parseArgs(args);
            case "tests/tools/find_bugs.java" ->
                new CommandLine(new Benchmark(REPOSITORY))
                        .setStopAtPositional(true)
                        .parseArgs(args);
            case "load_test.java" -> parse("cases/606_ingest_at_a_rate.java", args);
            default -> {
                // other scripts are the reader's scratch cases, or servers and reproducers with their own arguments
                if (script.matches("cases/\\d.*"))
                    Options.parse(Header.of(REPOSITORY.root().resolve(script)), args);
            }
        }
    }

    private static void requireKnownNames(ParseResult parsed) {
        if (parsed.commandSpec().userObject() instanceof HelpCommand) {
            String complaint =
                    Invocation.of(String.join(" ", parsed.originalArgs())).err();
            if (!complaint.isEmpty()) throw new UsageError(complaint);
        }
        List<String> cases = parsed.matchedPositionalsSet().stream()
                .filter(parameter -> parameter.paramLabel().equals("CASE"))
                .flatMap(parameter -> parameter.originalStringValues().stream())
                .filter(word -> !word.endsWith(".java"))
                .toList();
        new Selection(Selector.parse(cases), Optional.empty(), List.of(), List.of()).of(CASES);
    }
}
