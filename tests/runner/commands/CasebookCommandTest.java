package runner.commands;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
import kit.cli.Commands;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.ParseResult;

class CasebookCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        hnut --minutes 2    | no command or case hnut; did you mean hunt?
        bootstrap           | did you mean 001_cluster_bootstrap?
        list --jobs 2       | --jobs does not apply to list
        replay x --no-corpus | --no-corpus does not apply to replay
        replay              | help replay
        shrink no-such      | no-such: no such file or folder
        why 013             | why takes the folder of a run
        why --format json   | Unknown option
        doctor 013          | Unmatched argument
        hunt --keep-running | --keep-running does not apply to hunt
        --list              | Unknown option
        help nothing        | no command nothing
        crash --check true  | give either a command
        crash --jobs 2 true | --jobs needs --check
        completion fish     | use bash or zsh
        """)
    void aWrongCommandLineIsExplained(String line, String message) {
        Invocation invocation = Invocation.of(line);
        assertThat(invocation.err(), containsString(message));
        assertThat(invocation.exitCode(), is(Commands.USAGE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        why runs/latest                 | WhyCommand
        --tags load --corpus list       | RunCommand
        hunt.java                       | RunCommand
        new service new                 | NewCase
        driver --lang GO                | NewDriver
        load --rate 1 --rate 2          | LoadCommand
        """)
    void aCommandLineSelectsItsCommand(String line, String command) {
        assertThat(
                parse(StringUtils.split(line))
                        .commandSpec()
                        .userObject()
                        .getClass()
                        .getSimpleName(),
                is(command));
    }

    @Test
    void onlyCheckAndCrashTakeAnAtSignLiterally(@TempDir Path folder) throws IOException {
        String file = "@" + Files.writeString(folder.resolve("arguments"), "013");
        assertThat(parse("check", file).matchedPositional(0).originalStringValues(), contains(file));
        assertThat(parse("crash", file).matchedPositional(0).originalStringValues(), contains(file));
        assertThat(parse("run", file).matchedPositional(0).originalStringValues(), contains("013"));
    }

    @Test
    void aHuntDoesNotMentionThoseOfOtherSystems() {
        assertThat(Invocation.output("list --tags hunt --target h2"), startsWith("NO"));
    }

    @Test
    void bashCompletesCommandsAndTheirOptions(@TempDir Path folder) throws IOException {
        Path script = Files.writeString(folder.resolve("completion"), Invocation.output("completion"));
        assertThat(complete(script, "rep"), is("replay"));
        assertThat(complete(script, "hunt --minu"), is("--minutes"));
        assertThat(complete(script, "list --minu"), is(""));
        assertThat(complete(script, "013 --dri"), is("--driver"));
        assertThat(complete(script, "help key"), is("key-value"));
    }

    private static String complete(Path script, String typed) {
        String program = """
            source "$1"
            compopt() { :; } # the builtin works only during an interactive completion
            COMP_LINE="casebook $2"
            COMP_WORDS=($COMP_LINE)
            COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
            _complete_casebook
            echo "${COMPREPLY[*]}"
            """;
        return ChildProcess.output(List.of("bash", "-c", program, "bash", script.toString(), typed))
                .strip();
    }

    private static ParseResult parse(String... args) {
        return Commands.parse(CasebookCommand.parserFor(args), args);
    }
}
