package systems.custom;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import driver.yaml.YamlCustom;
import driver.yaml.YamlServer;
import hunt.Hunt;
import hunt.Idle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kit.Case;
import kit.Repository;
import kit.Result;
import kit.TestCase;
import kit.UsageError;
import kit.Verdict;
import kit.text.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import runner.UserFolder;
import runner.WarmUserFolder;
import systems.KeyValue;

/** Hunts the manual's bank, and the generated counter with a client that plays the server. */
@Tag("long")
class CustomHuntTest {
    private static final String KILL = "round; await 20 writes; kill 1; recover";
    private static final String ROTATE = "rotate leader; await actions; await 10 writes";

    @TempDir
    private Path folder;

    private UserFolder bank() throws IOException {
        var user = new UserFolder(folder);
        user.copy("docs/examples/bank", "bank.yaml", "bank.py", "client.py", "model.py", "invariant.py");
        return user;
    }

    private UserFolder counter(String flaw) throws IOException {
        var user = new UserFolder(folder);
        user.copy("tests/systems/custom", "fake.py");
        user.newDriver("own.yaml", "--lang", "python", "--custom");
        user.edit("own.yaml", "./own --id {id} --data {data} --listen {client} --peers {peers}", "sleep 900");
        user.edit("own.yaml", "./own-client.py", "./fake.py " + flaw + "\nfeatures: leader\nactions: rotate");
        return user;
    }

    private Result replay(String driver, String steps, String... flags) {
        List<String> words = new ArrayList<>(List.of("--seed=1", "--driver=" + folder.resolve(driver)));
        words.addAll(List.of(flags));
        return TestCase.runOn("custom", folder, words, replaying(c -> Hunt.run(c, CustomTarget.forHunt(c)), steps));
    }

    private static Case.Body replaying(Case.Body hunt, String steps) {
        return Idle.replaying(hunt, ("settings disk-mode=real; " + steps).split("; "));
    }

    private String file(String name) throws IOException {
        return Files.readString(folder.resolve("999_test").resolve(name));
    }

    private static void assertVerdict(Result result, Verdict verdict, String... texts) {
        assertThat(result.toString(), result.verdict(), is(verdict));
        for (String text : texts) assertThat(result.toString(), containsString(text));
    }

    @Test
    void theBankPassesSeveralRoundsOnOneCluster() throws IOException {
        bank();
        assertVerdict(replay("bank.yaml", KILL + "; round; checkpoint 1; await actions"), Verdict.PASS);
        assertThat(
                file("hunt.json"), allOf(containsString("against the model"), containsString("against the invariant")));
    }

    @Test
    void theModelAndTheInvariantFindTheBanksBug() throws IOException {
        bank().edit("bank.yaml", "nodes: 1", "nodes: 1\nenv: {BANK_BUG: 1}");
        assertVerdict(replay("bank.yaml", KILL), Verdict.FAIL, "contradictory answers", "the total is not 30");
    }

    @Test
    void theJavaExampleFindsTheBanksBug() throws IOException {
        try (var user = WarmUserFolder.take()) {
            user.copy("docs/examples/bank", "bank.py", "bank_hunt.java");
            String hunt =
                    "bank_hunt.java --seed 1 --minutes 0.01 --shrink-minutes 0 --faults kill --choose disk-mode=real";
            assertThat(user.run(hunt, 0), containsString("operations against the model"));
            user.edit("bank.py", "if BUG:", "if True:");
            assertThat(user.run(hunt.replace("0.01", "1"), 1), containsString("contradictory answers"));
        }
    }

    @Test
    void manyUnknownOutcomesStayDecidable() throws IOException {
        counter("unknown");
        assertVerdict(
                replay(
                        "own.yaml",
                        "round load=saturated; await 400 writes; " + ROTATE + "; round load=hot-key; await 200 writes; "
                                + ROTATE),
                Verdict.PASS);
        assertThat(file("client.log"), containsString("\"op\":\"rotate\",\"node\":2"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailedWriteThatTookEffectIsAFinding(boolean singleObject) throws IOException {
        counter("failed-add").edit("own.yaml", "kind: custom", "kind: custom\nsingle-object: " + singleObject);
        assertVerdict(replay("own.yaml", "round; " + ROTATE), Verdict.FAIL, "contradictory answers");
    }

    @Test
    void aRefusedWriteOfAStoreThatTookEffectIsAFinding() throws IOException {
        new UserFolder(folder).copy("tests/systems/custom", "fake.py");
        Path driver = Files.writeString(folder.resolve("store.yaml"), """
            kind: key-value
            nodes: 1
            features: compact
            command: python3 -m http.server --bind 127.0.0.1 {client.port}
            client: python3 ./fake.py refused-set
            """);
        Case.Body hunt = c -> Hunt.run(c, setup -> KeyValue.huntTarget(c, setup));
        Result result = TestCase.runOn(
                "ferrium",
                folder,
                List.of("--seed=1", "--driver=" + driver),
                replaying(hunt, "round; compact 1; await actions" + "; await 20 writes".repeat(5)));
        assertVerdict(result, Verdict.FAIL, "history.is-linearizable");
    }

    @Test
    void anOperationThatNeverSucceedsIsNoPass() throws IOException {
        counter("none").edit("own.yaml", "operations:", "operations:\n  reset: {writes: true}");
        Result result = replay("own.yaml", "round; " + ROTATE, "--time-scale=0.05");
        assertVerdict(result, Verdict.ERROR, "reset never succeeded", "not implemented");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bank.yaml    | python3 ./model.py        | ./absent                   | model './absent' | cannot be started
        bank.yaml    | ./invariant.py            | ./absent.py                | the invariant    | stderr:
        model.py     | return accounts, accounts | return 1 / 0               | model.py'        | ZeroDivisionError
        model.py     | return accounts, accounts | return 7, accounts         | model.py'        | effects must be
        model.py     | return accounts, accounts | return accounts, 7         | model.py'        | has writes: false
        model.py     | return accounts, accounts | sys.stdin.read()           | model.py'        | did not answer
        invariant.py | list(violations           | bool(violations            | invariant.py'    | violations must be
        """)
    void aBrokenCheckerIsAnErrorThatNamesIt(String file, String right, String wrong, String name, String cause)
            throws IOException {
        bank().edit(file, right, wrong);
        assertVerdict(replay("bank.yaml", "round; checkpoint 1; await actions"), Verdict.ERROR, name, cause);
        assertThat(
                ProcessHandle.current()
                        .descendants()
                        .flatMap(process -> process.info().commandLine().stream())
                        .filter(line -> line.contains(folder.toString()))
                        .toList(),
                is(empty()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [1, 5]          | [5, 1]         | line 17: range must be [least, most]
        {range: [1, 5]} | [1, 5]         | line 17: amount must be a constant
        range: [1, 5]   | one-of: []     | line 17: one-of needs at least one value
        range: [1, 5]   | unique: true   | line 17: unique must be text or number
        amount:         | id:            | line 17: id is a field of every request
        weight: 3       | wait: 3        | line 13: wait is an unknown key
        weight: 3       | weight: 0      | line 11: transfer is never sent
        writes: false   | final: true    | line 18: balances needs writes
        writes: true    | writes: false  | line 8: operations needs one with writes: true
        create:         | open:          | line 9: open is an operation of the protocol
        [checkpoint]    | [restart]      | line 7: an entry of actions 'restart' is a built-in step
        [checkpoint]    | [kill]         | line 7: an entry of actions 'kill' is a built-in step
        """)
    void aMistakeInTheDriverNamesItsLine(String right, String wrong, String message) throws IOException {
        bank().edit("bank.yaml", right, wrong);
        var error = assertThrows(
                UsageError.class, () -> new ThisSystem().tryDriver(folder.resolve("bank.yaml"), Repository.find()));
        assertThat(error.getMessage(), containsString(message));
    }

    @Test
    void argumentsKeepTheirTypesAndFinalReadsTakeEachCombination() throws IOException {
        bank().edit(
                        "bank.yaml",
                        "writes: false",
                        "writes: false\n    args: {a: {one-of: [1, '1']}, b: true, c: {unique: text}}");
        var server = (YamlCustom) YamlServer.read(folder.resolve("bank.yaml"));
        assertThat(
                Json.line(server.finalOperations().getFirst().finalArguments(new SplittableRandom(1)))
                        .replace('"', '\''),
                is("[{'a':1,'b':true,'c':'v1'},{'a':'1','b':true,'c':'v2'}]"));
    }
}
