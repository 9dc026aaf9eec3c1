package simulation.runtimes;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kit.ChildProcess;
import kit.text.Json;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import runner.SyntheticRepository;
import simulation.Programs;

/**
 * A sound server of each common runtime passes a simulated hunt and {@code crash}, and fails both without its fsync.
 * {@code serve PORT} takes {@code POST /VALUE}, and lists all values at {@code GET /}. {@code save VALUE...} prints
 * each value once it is durable. A value begins with "c", and has a file of that name.
 */
@Tag("nightly")
class RuntimesTest {
    /** Further options of each hunt, such as {@code --minutes 0.2 --seed 1}. */
    private static final String HUNT_OPTIONS = System.getenv().getOrDefault("RUNTIMES_OPTIONS", "--seed 1");

    private static final String CHECK = "for value in $(cat \"$PRINTED\"); do grep -qx $value $value || exit 1; done";

    private Path build;
    private Path project;

    @BeforeEach
    void createFolders(@TempDir Path folder) throws IOException {
        Programs.assumeSupported();
        build = Files.createDirectory(folder.resolve("build"));
        project = Files.createDirectory(folder.resolve("project"));
    }

    @ParameterizedTest
    @EnumSource
    void aSoundServerPasses(SoundServer server) throws IOException {
        List<String> command = server.build(build, false);
        ChildProcess.Said crash = crash(command);
        assertThat(crash.text(), crash.exitCode(), is(0));
        ChildProcess.Said hunt = hunt(command, HUNT_OPTIONS);
        assertThat(hunt.text(), hunt.exitCode(), is(0));
        String trace = traceOfWarmUp();
        hunt(command, HUNT_OPTIONS.replaceAll("--minutes \\S+", "") + " --minutes 0");
        assertThat(traceOfWarmUp(), is(trace));
    }

    @ParameterizedTest
    @EnumSource
    void aLostValueIsFoundAndReplaysExactly(SoundServer server) throws IOException {
        List<String> command = server.build(build, true);
        assertThat(crash(command).text(), containsString("FAIL crash/check.holds"));
        String hunt = hunt(command, "--seed 1 --shrink-minutes 0").text();
        assertThat(hunt, containsString("FAIL  keeps/values.are-all-there"));
        assertThat(hunt, containsString("is exact: a second run had the same trace"));
    }

    private ChildProcess.Said crash(List<String> command) throws IOException {
        Files.createDirectory(project.resolve("data"));
        List<String> words = new ArrayList<>(List.of("crash", "--folder", "data", "--check", CHECK, "--"));
        words.addAll(command);
        words.addAll(List.of("save", "c1", "c2"));
        return casebook(words);
    }

    private ChildProcess.Said hunt(List<String> command, String options) throws IOException {
        String literals = command.stream().map(Json::line).collect(Collectors.joining(", "));
        String source = Files.readString(build.resolve("keeps.java.txt")).formatted(literals);
        Files.writeString(project.resolve("keeps.java"), source);
        return casebook(List.of(("keeps.java --simulate " + options).split(" +")));
    }

    private String traceOfWarmUp() throws IOException {
        String log = Files.readString(project.resolve("runs/latest/keeps/case.log"));
        return Pattern.compile(": trace \\w+")
                .matcher(log)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private ChildProcess.Said casebook(List<String> words) throws IOException {
        return SyntheticRepository.runIn(project, words.toArray(String[]::new));
    }
}
