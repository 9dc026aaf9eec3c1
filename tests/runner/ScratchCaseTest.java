package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.Header;
import kit.Repository;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A copy of a case runs under any name and in any folder, and disturbs nothing. */
@Tag("long")
class ScratchCaseTest {
    private static final String FAILS = """
        //DEPS ../lib/Casebook.java
        class C001 {
            static void main(String[] args) {
                kit.Case.run(args, c -> c.check("it.fails", 1, org.hamcrest.Matchers.is(2)));
            }
        }
        """;

    @TempDir
    private Path outside;

    private SyntheticRepository repository;

    @BeforeEach
    void make() throws IOException {
        repository = new SyntheticRepository().with("001_passes", "//CLAUSES 1", "c.check(\"it.holds\", 1, is(1));");
        new AliasCatalog(new Repository(repository.root)).write();
    }

    @AfterEach
    void delete() {
        repository.close();
    }

    @ParameterizedTest
    @CsvSource({"001_copy, 001_copy", "debug, debug", "My copy (1), My_copy__1_"})
    void aCopyInCasesRunsOnlyByItsName(String file, String name) throws Exception {
        repository.withFile(file + ".java", FAILS);
        var all = repository.run();
        assertThat(all.verdicts(), is(Map.of("001_passes", "PASS")));
        assertThat(all.output(), containsString("run only if you name them: " + name));
        assertThat(repository.run("001").verdicts(), is(Map.of("001_passes", "PASS")));
        assertThat(repository.run(name).verdicts(), is(Map.of(name, "FAIL")));
        assertThat(repository.run("cases/" + file + ".java").verdicts(), is(Map.of(name, "FAIL")));
    }

    @Test
    void aCopyOutsideIsRepeatedByItsPath() throws Exception {
        Path copy = Files.writeString(outside.resolve("001_copy.java"), FAILS);
        var ended = repository.run("001", copy.toString());
        assertThat(ended.verdicts(), is(Map.of("001_passes", "PASS", "001_copy", "FAIL")));
        assertThat(ended.output(), containsString("run_all.java " + copy + " --seed"));
    }

    @ParameterizedTest
    @CsvSource({"Rimio.cluster(c), rimio", "ReplicatedLog.cluster(c), kafka", "Queues::start, queue", "mine(), service"
    })
    void theBuilderTellsTheSystem(String call, String system) {
        var lines = List.of("//DEPS ../lib/Casebook.java", "// not KeyValue.cluster", "class A {", "  x = " + call);
        assertThat(Header.parse(Path.of("a.java"), lines).system(), is(system));
    }

    private String newCase(String... arguments) {
        var command = new NewCase();
        new CommandLine(command).parseArgs(arguments);
        return command.write(new Repository(repository.root));
    }

    @Test
    void newCopiesACaseWithAHeaderForItsPlace() throws Exception {
        newCase("--from", "1", outside.resolve("my_try").toString());
        Header header = Header.of(outside.resolve("my_try.java"));
        assertThat(header.mainClass(), is("MyTry"));
        assertThat(header.clauses(), is(empty()));
        assertThat(
                outside.resolve(header.deps().getFirst()).normalize(),
                is(repository.root.resolve("lib/Casebook.java")));
        assertThat(repository.run(header.file().toString()).verdicts(), is(Map.of("my_try", "PASS")));
    }

    @Test
    void newRegistersOnlyItsOwnCase() throws Exception {
        repository.withFile("090_scratch.java", FAILS);
        newCase("log", "partition");
        assertThat(
                Files.readString(repository.root.resolve("jbang-catalog.json")),
                allOf(containsString("001_passes"), containsString("101_partition"), not(containsString("090"))));
    }

    @Test
    void whyExplainsAnEarlierRunAndACaseThatRanAlone() throws Exception {
        repository.withFile("002_fails.java", FAILS.replace("C001", "C002"));
        repository.run("002");
        String failed = repository.root.resolve("runs/latest").toRealPath().toString();
        repository.run("001");
        assertThat(repository.run("why").output(), not(containsString("002/it.fails")));
        assertThat(repository.run("why", failed).output(), containsString("002/it.fails"));
        assertThat(repository.run("why", "002").exitCode(), is(2));
        repository.await(repository.startAlone("002_fails"));
        assertThat(repository.run("why").output(), containsString("002/it.fails"));
    }

    /** (Linux: not even root may write there.) */
    @Test
    void aReadOnlyCheckoutUsesTheUsersCache() {
        var readOnly = new Repository(Path.of("/proc/sys"));
        assertThat(readOnly.runs().toString(), endsWith("casebook/read-only/_proc_sys/runs"));
        assertThat(readOnly.cache().toString(), endsWith("casebook/read-only/_proc_sys/cache"));
    }
}
