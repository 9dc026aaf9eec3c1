package systems.service;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.Repository;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.SyntheticRepository;

/** Each service of docs/examples has a bug that its case finds; once it is mended, the case passes. */
@Tag("long")
class ExamplesTest {
    private static final Repository CHECKOUT = Repository.find();
    private static final Path EXAMPLES = CHECKOUT.root().resolve("docs/examples");
    private static final List<String> CASES =
            List.of("one_holder", "reads_are_fresh", "jobs_are_done", "orders_survive");
    /** By the file of a server, words of its bug and those that mend it. */
    private static final Map<String, Map<String, String>> MENDED = Map.of(
            "locks.py", Map.of("continue", "return 503"),
            "orders.py", Map.of("last_id = 0", "last_id = len(list(pathlib.Path().glob('*.order')))"),
            "cache.py", Map.of(" and time.time() - checked > 0.5", ""),
            "jobs.js",
                    Map.of(
                            "work() {\n",
                                    "work() {\n  while ((await redis('LMOVE working jobs LEFT RIGHT')).length);\n",
                            "(await redis('BRPOP jobs 0'))[1]", "(await redis('BLMOVE jobs working RIGHT LEFT 0'))[0]",
                            "'RPUSH done ' + job", "`MULTI\r\nRPUSH done ${job}\r\nLREM working 1 ${job}\r\nEXEC`"));

    @TempDir
    Path folder;

    /** In the gate, ServiceTest applies these faults, and HuntCommandTest finds and fixes one of the bugs. */
    @Test
    @Tag("nightly")
    void eachCaseFindsTheBugAndNothingElse() throws Exception {
        for (String program : List.of("python3", "node"))
            assumeTrue(OperatingSystem.onPath(program).isPresent(), "no " + program + " on the PATH");
        for (String name : CASES) Files.copy(EXAMPLES.resolve(name + ".java"), folder.resolve(name + ".java"));
        for (String server : MENDED.keySet()) Files.copy(EXAMPLES.resolve(server), folder.resolve(server));
        assertThat(
                run(),
                allOf(
                        containsString("FAIL one_holder/lock.held-by-one"),
                        containsString("FAIL orders_survive/orders.are-all-there"),
                        containsString("FAIL reads_are_fresh/value.is-the-newest"),
                        containsString("FAIL jobs_are_done/jobs.are-all-done")));
        for (var server : MENDED.entrySet()) mend(folder.resolve(server.getKey()), server.getValue());
        assertThat(run(), containsString("4 PASS"));
    }

    private static void mend(Path server, Map<String, String> words) throws Exception {
        String text = Files.readString(server);
        for (var word : words.entrySet()) {
            assertThat(text, containsString(word.getKey()));
            text = text.replace(word.getKey(), word.getValue());
        }
        Files.writeString(server, text);
    }

    /** Runs all cases as a user would from a folder of his own, and returns what is printed. */
    private String run() throws Exception {
        String[] files = CASES.stream().map(name -> name + ".java").toArray(String[]::new);
        var builder = new ProcessBuilder(SyntheticRepository.line(List.of(), "runner.RunAllProcess", files));
        builder.directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("CASEBOOK_HOME", CHECKOUT.root().toString());
        builder.environment().put("CASEBOOK_FOLDER", folder.toString());
        Process run = builder.start();
        String said = new String(run.getInputStream().readAllBytes());
        run.waitFor();
        return said;
    }

    /** They are meant to be copied, and name the kit as it is installed. */
    @Test
    void theCasesAreShortAndNameThisVersion() throws Exception {
        for (String name : CASES) {
            List<String> lines = Files.readAllLines(EXAMPLES.resolve(name + ".java"));
            assertThat(lines, hasItem("//DEPS " + Repository.COORDINATES + CHECKOUT.version()));
            assertThat(name, lines.size(), lessThanOrEqualTo(45));
        }
    }
}
