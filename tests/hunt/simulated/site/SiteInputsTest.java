package hunt.simulated.site;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hunt.finding.Rate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kit.Case;
import kit.Header;
import kit.Options;
import kit.Repository;
import kit.UsageError;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import simulation.machine.RunInputs;

/** The options, variables and files that cross the border of a simulation. */
class SiteInputsTest {
    private static final Header HEADER = Header.of(Repository.find().cases().resolve("249_kv_long_lease.java"));

    @TempDir
    private Path folder;

    private static Options options(String line) {
        return Options.parse(HEADER, line.split(" ", -1));
    }

    private static String refusal(String line) {
        return assertThrows(UsageError.class, () -> options(line)).getMessage();
    }

    @Test
    void optionsThatCannotWorkAreRefused() {
        assertThat(refusal("--simulate --at 127.0.0.1:1"), startsWith("--at does not work with --simulate"));
        assertThat(refusal("--simulate --keep-running"), containsString("--stop-at"));
        assertThat(refusal("--pcap"), is("--pcap needs --simulate"));
        assertThat(refusal("--simulate --stop-at soon"), containsString("is not a time"));
        assertThat(refusal("--simulate --replay-of x --scheduler-seeds 1"), containsString("proves no fix"));
    }

    @Test
    void aBodyWithoutAFileIsNotRunInRealTimeInstead() {
        var error =
                assertThrows(UsageError.class, () -> Case.run(options("--simulate"), new InnerCase(HEADER), _ -> {}));
        assertThat(error.getMessage(), containsString("JUnit"));
    }

    @Test
    void onlyNeededVariablesGetInside() {
        Map<String, String> needed = Map.of("IN_JAVA", "1", "IN_YAML", "2", "GIVEN", "3", "RIMIO_ENABLE_SLOW_IT", "1");
        Map<String, String> outer = new HashMap<>(needed);
        outer.putAll(Map.of("TMPDIR", "/x", "TERM", "xterm", "RIMIO_REDIS_URL", "redis://x", "PATH", "/a:/a:/b"));
        String sources = "getenv(\"IN_JAVA\") {secret:IN_YAML} $TMPDIR";
        Map<String, String> inner = InnerEnvironment.select(outer, sources, options("--simulate --pass-env GIVEN"));
        assertThat(inner.remove("PATH"), is("/a:/b"));
        assertThat(inner, is(needed));
    }

    @Test
    void aDeletedInputIsAChange() {
        String gone = folder.resolve("gone").toString();
        assertThat(runThatRead(Map.of()).changesSince(runThatRead(Map.of(gone, "1"))), contains(gone));
    }

    @Test
    void aMalformedSavedRunIsExplained() throws IOException {
        assertThat(defectOf("{\n\"arguments\": ["), is("its JSON is broken in line 2"));
        assertThat(defectOf(""), is("it has no JSON object"));
        assertThat(defectOf("null"), is("it has no JSON object"));
        assertThat(defectOf("{}"), startsWith("the key 'arguments' is missing"));
        assertThat(defectOf("{\"schedulerSeed\": \"x\"}"), startsWith("the key 'schedulerSeed'"));
    }

    private String defectOf(String json) throws IOException {
        Files.writeString(folder.resolve(SavedRun.FILE), json);
        String message =
                assertThrows(UsageError.class, () -> SavedRun.read(folder)).getMessage();
        return StringUtils.substringAfter(message, " is not a saved simulation: ");
    }

    @Test
    void theFilesOfAHuntsRunGetItsName() {
        List<String> names = Stream.of("", "nodes", "case.log", "nodes/n1.log", "data/n1/data/wal")
                .map(name -> RunFiles.ofRun("run3", Path.of(name)).toString())
                .toList();
        assertThat(names, contains("", "nodes", "run3-case.log", "nodes/run3-n1.log", "data/run3-n1/data/wal"));
    }

    @Test
    void aLogIsMaskedAsItLeavesTheSandbox() throws IOException {
        Secrets.keep("of-the-sandbox");
        Path inner = Files.createDirectory(folder.resolve("inner"));
        Files.writeString(inner.resolve("n1.log"), "login of-the-sandbox");
        new RunFiles(folder).copy(inner, folder.resolve("outer"));
        assertThat(Files.readString(folder.resolve("outer/n1.log")), is("login ***"));
    }

    private static SavedRun runThatRead(Map<String, String> files) {
        var inputs = new RunInputs(new TreeMap<>(), new TreeMap<>(files));
        return new SavedRun(List.of(), 1, "", List.of(), Map.of(), inputs, Rate.UNKNOWN, List.of(), false);
    }

    @Test
    void textsGetTheOuterFolderAndServerDataStaysAsItIs() throws IOException {
        Path inner = Files.createDirectories(folder.resolve("inner/data")).getParent();
        String text = InnerJvm.RUN_FOLDER + "/x";
        for (String name : List.of("a.log", "a.json", "data/a")) Files.writeString(inner.resolve(name), text);
        new RunFiles(Path.of("a\"b")).copy(inner, folder);
        assertThat(Files.readString(folder.resolve("a.log")), is("a\"b/x"));
        assertThat(Files.readString(folder.resolve("a.json")), is("a\\\"b/x"));
        assertThat(Files.readString(folder.resolve("data/a")), is(text));
    }
}
