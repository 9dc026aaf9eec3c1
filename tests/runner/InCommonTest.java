package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Result;
import kit.Result.CheckResult;
import kit.Result.Failure;
import kit.Result.FaultResult;
import kit.Result.NodeResult;
import kit.Result.NodeState;
import kit.Result.StateChange;
import kit.Symptom;
import kit.Verdict;
import kit.text.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cases that one bug turned red are told together. */
class InCommonTest {
    private static final String FOLLOWER = "asked get k on n2 -> value old after 3 ms";
    private static final String LEADER = "asked get k on n1 -> absent after 3 ms";
    private static final String STALE = "a history with an old value";
    private static final String BACK = "a history with a deleted value";
    private static final Map<String, Symptom> SYMPTOMS = Map.of(
            FOLLOWER,
            Symptom.NONE.onNode("n2"),
            LEADER,
            Symptom.NONE.onNode("n1"),
            STALE,
            Symptom.of("stale read"),
            BACK,
            Symptom.of("resurrected delete"));
    private static final StateChange STARTED = new StateChange(1000, NodeState.UP, "pid 7");

    @TempDir
    Path temp;

    private List<StateChange> life = List.of(STARTED);

    /** Node 1 leads from the beginning; what fails does so nine seconds after that. */
    private CaseOutcome red(String name, String asked, FaultResult... kills) throws IOException {
        var exchanges = List.of("asked set k = new on n1 -> acked after 3 ms", asked);
        String got = asked.replaceFirst(".*-> (.*) after.*", "was \"$1\"");
        Symptom symptom = SYMPTOMS.getOrDefault(asked, Symptom.NONE);
        String picture = symptom.anomaly().isEmpty() ? null : "picture.html";
        var failure = new Failure("a step", exchanges, name.substring(4), got, picture, 10_000L, null);
        String id = name.substring(0, 3) + "/read.is-right";
        var check = new CheckResult(id, Verdict.FAIL, 1, 1, 10_000, List.of(failure));
        var nodes = List.of(new NodeResult("n1", life), new NodeResult("n2", life));
        var result = new Result(
                name,
                "d",
                "MyStore",
                1,
                Verdict.FAIL,
                null,
                "",
                1,
                1,
                List.of(),
                List.of(check),
                List.of(kills),
                nodes,
                List.of());
        Path folder = Files.createDirectories(temp.resolve(name));
        Files.writeString(folder.resolve("leaders.txt"), "5 1 no - -\n800 1 yes 1 1\n800 2 yes 1 1\n9500 2 yes 2 2\n");
        // the symptom is stored as earlier releases did
        Files.write(
                folder.resolve("details.json"),
                Json.indented(Map.of("cutShort", false, "symptoms", Map.of(id, List.of(symptom)))));
        result.write(folder.resolve("result.json"));
        var turn = new Turn(new CaseFile(Path.of(name + ".java"), Optional.empty(), Optional.empty()), 1);
        return new CaseOutcome(turn, Result.read(folder.resolve("result.json")), folder, "", List.of(), null);
    }

    private static FaultResult kill(long atMs, Long untilMs) {
        return new FaultResult("kill", "n2", atMs, untilMs, "", "");
    }

    @Test
    void theLargestGroupComesFirst() throws IOException {
        List<CaseOutcome> red = List.of(
                red("201_a", FOLLOWER),
                red("203_b", FOLLOWER, kill(2000, 3000L)),
                red("206_c", FOLLOWER),
                red("207_d", LEADER, kill(2000, 4000L)),
                red("209_e", LEADER, kill(3000, 5000L), kill(11_000, null)),
                red("210_f", "PUT /x -> 500"));
        assertThat(
                InCommon.lines(red),
                contains(
                        "  3 of 6  all wrong answers came from followers: 201 203 206",
                        "  2 of 6  after a kill: 207 209"));
    }

    @Test
    void theSameWordsSayMoreThanAFaultBefore() throws IOException {
        FaultResult before = kill(2000, 3000L);
        List<CaseOutcome> red = List.of(red("201_empty", LEADER, before), red("203_empty", LEADER, before));
        assertThat(InCommon.lines(red), contains("  2 of 2  expected empty, got was \"absent\": 201 203"));
    }

    @Test
    void whatIsStillBrokenIsTold() throws IOException {
        List<CaseOutcome> red = List.of(red("201_a", LEADER, kill(2000, null)), red("203_b", "", kill(2000, 12_000L)));
        assertThat(InCommon.lines(red), contains("  2 of 2  during a kill: 201 203"));
    }

    private void nodesComeBack(NodeState from, long atMs) {
        life = List.of(STARTED, new StateChange(2000, from, ""), new StateChange(atMs, NodeState.UP, ""));
    }

    /** Kills, power cuts and orderly stops all end in a restart, and a node that comes back is often a follower. */
    @Test
    void aRestartIsOneCauseHoweverTheNodeEnded() throws IOException {
        nodesComeBack(NodeState.PAUSED, 3000);
        CaseOutcome resumed = red("201_a", FOLLOWER);
        nodesComeBack(NodeState.DEAD, 11_000);
        CaseOutcome later = red("222_b", FOLLOWER);
        nodesComeBack(NodeState.DEAD, 3000);
        List<CaseOutcome> red = List.of(
                resumed,
                later,
                red("207_c", LEADER, kill(2000, 3000L)),
                red("209_d", FOLLOWER, kill(2000, 3000L)),
                red("210_e", LEADER),
                red("234_f", FOLLOWER));
        assertThat(
                InCommon.lines(red),
                contains(
                        "  4 of 6  after a restart: 207 209 210 234",
                        "  2 of 6  all wrong answers came from followers: 201 222"));
    }

    /** Most cases restart a node, so that a restart alone would join the failures of two bugs. */
    @Test
    void theAnomalyOfAHistorySaysMoreThanARestartBefore() throws IOException {
        CaseOutcome quiet = red("201_a", STALE);
        nodesComeBack(NodeState.DEAD, 3000);
        List<CaseOutcome> red =
                List.of(quiet, red("206_b", STALE), red("207_c", STALE), red("209_d", BACK), red("234_e", BACK));
        assertThat(
                InCommon.lines(red),
                contains(
                        "  3 of 5  histories show \"stale read\": 201 206 207",
                        "  2 of 5  histories show \"resurrected delete\", after a restart: 209 234"));
    }

    @Test
    void oneAloneSharesNothing() throws IOException {
        assertThat(InCommon.lines(List.of(red("201_a", FOLLOWER))), is(empty()));
    }
}
