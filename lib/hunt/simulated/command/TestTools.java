package hunt.simulated.command;

import driver.yaml.DriverValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kit.Leftovers;
import kit.TextFile;

/** Separates the build from the tests, for the tools that Casebook knows. */
final class TestTools {
    /** Go and Cargo start this in place of each test program. It keeps the program, its arguments and its variables. */
    private static final String RECORDER = """
        #!/bin/sh
        set -e
        name=${1##*/}
        test "$name" != rust_out || exec "$@" # a documentation test
        key=$(echo "$PWD/$name" | cksum | cut -d' ' -f1)
        copy=$RECORDED_TESTS/$key/$name
        mkdir -p "${copy%/*}"
        cp "$1" "$copy"
        shift
        printf '%s\\0' "$(pwd -P)" "$copy" "$@" >"${0%/*}/$key.line"
        env -0 -u RECORDED_TESTS -u CARGO_TARGET_X86_64_UNKNOWN_LINUX_GNU_RUNNER >"${0%/*}/$key.variables"
        """;

    private static final Pattern PYTEST = Pattern.compile(
            "((uv|poetry|pdm|hatch) run )?(\\S*/)?(python[\\d.]* -m pytest|pytest(-3)?|py\\.test)( .*)?",
            Pattern.DOTALL);

    private TestTools() {}

    static List<TestProgram> programsOf(TestProgram typed, Build build) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(typed.line());
        Path recorder = build.scratch.resolve("record");
        if (typed.tool().equals("go") && line.contains("test")) {
            int test = line.indexOf("test");
            line.add(line.indexOf("-C") == test + 1 ? test + 3 : test + 1, "-exec='" + recorder + "'");
            return record(typed.withLine(line), recorder, build);
        }
        if (typed.tool().equals("cargo") && line.contains("test"))
            return record(
                    typed.with("CARGO_TARGET_X86_64_UNKNOWN_LINUX_GNU_RUNNER", recorder.toString()), recorder, build);
        if (typed.tool().matches("mvnw?") && line.contains("test")) return new MavenTests(typed, build).programs();
        if (PYTEST.matcher(String.join(" ", line)).matches()) {
            line.add(line.contains("--") ? line.indexOf("--") : line.size(), "--collect-only");
            build.run(typed.withLine(line)); // compiles the modules, and rewrites their assertions
        }
        return List.of(typed);
    }

    private static List<TestProgram> record(TestProgram tool, Path recorder, Build build)
            throws IOException, InterruptedException {
        DriverValues.writeFile(recorder, RECORDER);
        build.run(tool.with(
                "RECORDED_TESTS", build.project.resolve(".casebook-tests").toString()));
        List<TestProgram> programs = new ArrayList<>();
        for (Path file : Leftovers.entries(build.scratch)) {
            if (!file.toString().endsWith(".line")) continue;
            List<String> words = wordsIn(file);
            Map<String, String> variables =
                    wordsIn(Path.of(file.toString().replaceFirst("line$", "variables"))).stream()
                            .map(entry -> entry.split("=", 2))
                            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
            List<String> line = words.stream()
                    .skip(1)
                    .filter(word -> !word.matches("-test\\.(gocoverdir|coverprofile)=.*")) // their folder is gone
                    .toList();
            programs.add(new TestProgram(line, Path.of(words.getFirst()), variables));
        }
        programs.sort(Comparator.comparing(TestProgram::name));
        return programs;
    }

    private static List<String> wordsIn(Path file) throws IOException {
        List<String> words = List.of(TextFile.of(file).split("\0", -1));
        return words.subList(0, words.size() - 1);
    }
}
