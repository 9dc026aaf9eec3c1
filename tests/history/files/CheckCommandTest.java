package history.files;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import com.fasterxml.jackson.databind.JsonNode;
import history.linear.Action;
import history.linear.Answer;
import history.linear.Budget;
import history.linear.History;
import history.linear.Operation;
import history.linear.Outcome;
import history.transactions.Access;
import history.transactions.Ending;
import history.transactions.Isolation;
import history.transactions.Judgement;
import history.transactions.Level;
import history.transactions.Order;
import history.transactions.Transaction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.cli.Commands;
import kit.text.Json;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckCommandTest {
    private static final String STALE = edn("0 ok write 1; 0 ok write 2; 1 ok read 1");

    @TempDir
    private Path folder;

    /** Each "process type f value" is invoked and completed before the next one. */
    private static String edn(String operations) {
        var text = new StringBuilder();
        for (String operation : operations.split("; ", -1)) {
            String[] word = operation.split(" ", 4);
            for (String type : new LinkedHashSet<>(List.of("invoke", word[1])))
                text.append("{:process %s, :type :%s, :f :%s, :value %s}\n".formatted(word[0], type, word[2], word[3]));
        }
        return text.toString();
    }

    private String run(String flags, Path file) {
        var printed = new ByteArrayOutputStream();
        var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int exitCode = Commands.execute(
                Commands.parser(new CheckCommand()),
                ArrayUtils.addAll(StringUtils.split(flags), "--pictures=" + folder, file.toString()),
                out,
                out);
        return exitCode + " " + printed.toString(StandardCharsets.UTF_8);
    }

    private String check(String model, String text) throws IOException {
        return run("--model " + model, Files.writeString(folder.resolve("history"), text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cas-register | 0 PASS         | 0 ok write 1; 0 ok cas [1 2]; 1 fail write 3; 1 ok read 2
        cas-register | 0 PASS         | 0 ok write 1; 0 invoke write 2; 1 ok read 1; 1 ok read 2
        cas-register | 0 PASS         | 0 ok write [:a 1]; 0 ok write [:b 2]; 1 ok read [:a 1]; 1 ok read [:b 2]
        cas-register | 1 FAIL         | 0 ok write 1; 0 fail write 2; 1 ok read 2
        cas-register | 1 FAIL         | 0 ok write 1; 1 ok read "1"
        cas-register | 1 FAIL         | 0 ok write 1; 1 ok read nil
        cas-register | 1 INCONCLUSIVE | 0 fail write 1; 1 ok read nil
        cas-register | 2 ERROR        | 0 ok add 1
        mutex        | 0 PASS         | 0 ok acquire nil; 0 info release nil; 1 ok acquire nil
        mutex        | 1 FAIL         | 0 ok acquire nil; 0 fail release nil; 1 ok acquire nil
        kv           | 0 PASS         | 0 ok append "z"; 0 ok put "a"; 0 ok append "b"; 1 ok get "ab"
        kv           | 1 FAIL         | 0 ok put "a"; 0 ok append "b"; 1 ok get "a"
        set          | 0 PASS         | 0 ok add 1; 0 info add 2; 2 info add 3; 1 ok read #{1 3}
        set          | 1 INCONCLUSIVE | 0 ok add 1; 1 ok read #{1}; 1 ok add 4; 1 info read nil
        set          | 1 INCONCLUSIVE | 0 ok add [0 1]; 0 ok add [1 2]; 1 ok read [0 #{1}]
        set --allow-unread-writes | 0 PASS | 0 ok add 1; 1 ok read #{1}; 1 ok add 4
        set --allow-unread-writes | 1 INCONCLUSIVE | 1 ok read #{}; 1 ok add 4
        set          | 1 FAIL         | 0 ok add 1; 0 ok add 2; 1 ok read [1]
        set          | 1 FAIL         | 0 ok add 1; 0 fail add 2; 1 ok read [1 2]
        set          | 1 FAIL         | 0 ok add 1; 1 ok read [1 1]
        set          | 1 INCONCLUSIVE | 0 ok add 1
        counter      | 0 PASS         | 0 ok add 5; 0 info add -2; 1 ok read 5; 1 ok read 3
        counter      | 1 FAIL         | 0 ok add 5; 0 ok add -2; 1 ok read 5
        counter      | 1 FAIL         | 0 ok add 5; 1 ok read 4
        bank         | 0 PASS         | 0 ok read {0 5, 1 5}; 0 ok transfer {}; 1 ok read {0 4, 1 6}
        bank         | 1 FAIL         | 0 ok read {0 5, 1 5}; 0 ok transfer {}; 1 ok read {0 4, 1 5}
        bank         | 1 FAIL         | 0 ok transfer {}; 1 ok read {0 -1, 1 5}
        bank         | 1 FAIL         | 0 ok transfer {}; 1 ok read {0 nil, 1 5}
        bank --allow-negative-balances | 0 PASS | 0 ok transfer {}; 1 ok read {0 -1, 1 5}
        bank --total-amount 9 | 1 FAIL | 0 ok transfer {}; 1 ok read {0 5, 1 5}
        list-append  | 1 FAIL         | 0 ok txn [[:append 1 1]]; 1 ok txn [[:r 1 nil]]; 1 ok txn [[:r 1 [1]]]
        list-append --consistency serializable | 0 PASS | 0 ok txn [[:append 1 1]]; 1 ok txn [[:r 1 nil]]
        list-append  | 2 ERROR        | 0 ok txn [[:append 1 1]]; 1 ok txn [[:append 1 1]]
        rw-register  | 0 PASS         | 0 ok txn [[:w :x "a"]]; 1 ok txn [[:r :x "a"]]
        rw-register  | 1 FAIL         | 0 fail txn [[:w :x "a"]]; 1 ok txn [[:r :x "a"]]
        cas-register | 1 INCONCLUSIVE | 0 ok write [:a 1]; 0 ok write [:b 2]; 1 ok read [:a 1]
        cas-register | 1 INCONCLUSIVE | 1 ok read nil; 0 ok write 1
        kv           | 1 INCONCLUSIVE | 0 ok put "a"; 1 ok get "a"; 0 ok append "b"
        counter      | 1 INCONCLUSIVE | 0 ok add 5; 1 ok read 5; 0 ok add 5
        bank         | 1 INCONCLUSIVE | 0 ok read {0 5, 1 5}; 0 ok transfer {}
        list-append  | 1 INCONCLUSIVE | 0 ok txn [[:append 1 1] [:append 2 1]]; 1 ok txn [[:r 1 [1]]]
        list-append  | 1 INCONCLUSIVE | 0 ok txn [[:append 1 1] [:r 1 [1]]]
        list-append  | 0 PASS         | 0 ok txn [[:append 1 1] [:append 1 2] [:append 2 1]]; 1 ok txn [[:r 1 [1 2]]]
        rw-register  | 1 INCONCLUSIVE | 0 ok txn [[:w :x 1] [:r :x 1]]
        cas-register --initial 0 | 0 PASS | 1 ok read 0; 0 ok cas [0 1]; 1 ok read 1
        cas-register --initial 0 | 1 FAIL | 0 ok write 1; 1 ok read 0
        cas-register --initial 0 | 1 FAIL | 1 ok read nil
        cas-register --initial 0 | 1 INCONCLUSIVE | 1 ok read 0
        counter --initial 7      | 0 PASS | 0 ok add 5; 1 ok read 12
        rw-register --initial 0  | 0 PASS | 0 ok txn [[:r :x 0] [:w :x 1]]; 1 ok txn [[:r :x 1]]
        rw-register --initial 0  | 1 FAIL | 0 ok txn [[:w :x 1]]; 1 ok txn [[:r :x 0]]
        """)
    void eachModelDecides(String model, String expected, String operations) throws IOException {
        assertThat(check(model, edn(operations)), startsWith(expected));
    }

    @Test
    void otherSpellingsGiveTheSameCounterexample() throws IOException {
        String expected = check("cas-register", STALE);
        assertThat(expected, allOf(containsString("lost acknowledged write"), containsString("line 6")));
        String json = STALE.replaceAll(":(\\w+) ", "\"$1\": ").replaceAll(" :(\\w+)", " \"$1\"");
        String nemesis = "{:process :nemesis, :type :info, :value [1/3 ##Inf #object[a.B$c 0x1f \"x\"]]} ; note";
        for (String text : List.of(
                "\ufeff" + STALE.replace("\n", "\r\n"),
                "[" + STALE + "]",
                STALE + nemesis,
                STALE.replace("{", "#jepsen.history.Op{"),
                json,
                "[" + json.strip().replace("\n", ",\n") + "]"))
            assertThat(text, check("cas-register", text), is(expected));
        assertThat(
                run(
                        "--model cas-register",
                        Files.writeString(folder.resolve("history"), STALE, StandardCharsets.UTF_16)),
                is(expected));
    }

    @Test
    void brokenInputIsNamed() throws IOException {
        for (String line : List.of(
                "{:process 1, :type",
                "text",
                "{:process 9, :type :ok}",
                "{:type :ok}",
                "{:a " + "[".repeat(100_000),
                "{:a " + "9".repeat(200_000) + "}"))
            assertThat(
                    check("cas-register", STALE + line + "\n" + STALE),
                    allOf(startsWith("2 ERROR"), containsString("line 7:")));
        assertThat(check("set", "{\"a\":1}\n{\"a\":\n{\"a\":1}\n"), containsString("line 2: invalid JSON"));
        assertThat(check("set", "{\"a\":" + "[".repeat(100)), containsString("nested more than 64"));
        for (String empty : List.of("", "[]", "{:process :nemesis}"))
            assertThat(check("set", empty), startsWith("1 INCONCLUSIVE"));
        try (var sparse = new RandomAccessFile(folder.resolve("large").toFile(), "rw")) {
            sparse.setLength(1L << 30);
        }
        assertThat(run("--model set", folder.resolve("large")), containsString("larger than 256 MiB"));
    }

    @Test
    void valuesStayTextInThePicture() throws IOException {
        for (var model : Map.of(
                        "set",
                        "0 ok add \"<img>\"; 0 ok read []",
                        "rw-register",
                        "0 ok txn [[:r :x \"<img>\"]]",
                        "cas-register",
                        "0 ok read \"<img>\"")
                .entrySet()) {
            JsonNode result = Json.MAPPER.readTree(check(model.getKey() + " --format json", edn(model.getValue()))
                    .substring(2));
            assertThat(
                    Files.readString(Path.of(result.get("picture").asText())),
                    allOf(containsString("&lt;img"), not(containsString("<img"))));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0 PASS", "2, 1 FAIL"})
    void exportsKeepTheVerdict(long read, String expected) throws IOException {
        Path ours = folder.resolve("history.jsonl");
        new History(List.of(
                        new Operation(0, "c", "n", "k", 0, new Action.Set("1"), Outcome.OK, Answer.done(), 1, 2),
                        new Operation(1, "c", "n", "k", 0, new Action.Get(), Outcome.OK, Answer.read("" + read), 3, 4)))
                .write(ours);
        assertThat(run("", ours), startsWith(expected));
        for (String flags : List.of("--export-edn", "--export-edn --key k"))
            assertThat(check("cas-register", run(flags, ours).substring(2)), startsWith(expected));
        var transactions = List.of(
                new Transaction(1, 1, 2, Ending.COMMITTED, List.of(new Access.Append("x", 1))),
                new Transaction(1, 3, 4, Ending.COMMITTED, List.of(new Access.ReadList("x", List.of(read)))));
        assertThat(check("list-append", EdnExport.transactions(transactions, true)), startsWith(expected));
    }

    @Test
    void eachOfOverlappingFinalReadsCounts() throws IOException {
        String history = edn("0 ok add 1; 1 invoke read nil; 2 ok read [1]") + "{:process 1, :type :ok, :value []}";
        assertThat(check("set", history), startsWith("1 FAIL"));
    }

    @Test
    void aConcurrentReadCoversAWriteThatItReturns() throws IOException {
        String acknowledged = "{:process 0, :type :ok, :value 1}";
        assertThat(check("set", edn("0 invoke add 1; 1 ok read [1]") + acknowledged), startsWith("0 PASS"));
        assertThat(check("set", edn("0 invoke add 1; 1 ok read []") + acknowledged), startsWith("1 INCONCLUSIVE"));
    }

    @Test
    void aLongListOfRepeatedElementsIsExplained() throws IOException {
        String history = edn("0 ok txn [[:append 1 1]]; 0 ok txn [[:r 1 [" + "1 ".repeat(65_000) + "]]]");
        assertThat(check("list-append", history), allOf(startsWith("1 FAIL"), containsString("64993 more")));
    }

    @Test
    void onlyTheFirstAnomaliesOfAKindAreExplained() {
        var invented = new Transaction(1, 1, 2, Ending.COMMITTED, List.of(new Access.Read("x", 1L)));
        var broken = (Judgement.Broken)
                Isolation.judge(Collections.nCopies(500, invented), Level.SERIALIZABLE, Order.FREE, Budget.standard());
        assertThat(broken.anomalies().size(), is(100));
    }

    /** The command, for a JVM with a small heap. */
    static void main(String[] args) {
        Commands.execute(Commands.parser(new CheckCommand()), args, System.out, System.out);
    }

    @Test
    void lackOfMemoryNamesItsRemedy() throws IOException {
        Path file = Files.writeString(folder.resolve("history"), STALE.repeat(60_000));
        String output = ChildProcess.output(ChildProcess.java(
                "-Xmx32m",
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName(),
                "--model=cas-register",
                file.toString()));
        assertThat(output, allOf(containsString("INCONCLUSIVE"), containsString("JAVA_TOOL_OPTIONS=-Xmx")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cas-register | write N             | read 2             | 0 PASS
        counter      | add N               | read 3             | 0 PASS
        list-append  | txn [[:append 1 N]] | txn [[:r 1 [1 2]]] | 0 PASS
        set          | add N               | read [1 2]         | 1 INCONCLUSIVE
        """)
    void aHistoryMayEndWithAWriteUnlessItsFinalReadFailed(String model, String write, String read, String expected)
            throws IOException {
        String history = edn("0 ok %s; 0 ok %s; 1 ok %s; 0 ok %s"
                .formatted(write.replace('N', '1'), write.replace('N', '2'), read, write.replace('N', '3')));
        assertThat(check(model, history), startsWith(expected));
        assertThat(check(model, history + edn("1 info " + read)), startsWith("1 INCONCLUSIVE"));
    }
}
