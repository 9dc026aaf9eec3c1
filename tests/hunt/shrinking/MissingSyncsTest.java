package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import hunt.finding.Signature;
import hunt.runs.Order;
import hunt.runs.RunLog.LostChange;
import hunt.steps.Script;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MissingSyncsTest {
    private static final List<LostChange> LOST = List.of(
            new LostChange(10, 50, "n1", "data of statistics", "write", "statistics", true, List.of()),
            new LostChange(20, 50, "n2", "name current", "rename", "current", false, List.of("publish", "main")),
            new LostChange(30, 50, "n2", "data of log-#", "write", "log-7", true, List.of("append")));

    private static List<String> causeAndFix(Predicate<List<String>> suffice) {
        return causeAndFix(LOST, suffice);
    }

    private static List<String> causeAndFix(List<LostChange> lost, Predicate<List<String>> suffice) {
        var runs = new RacyRuns(1);
        runs.syncsSuffice = suffice;
        runs.saved = runs.simulate(Order.of(Script.ofLines(List.of("round", "cut 1", "pause 2")), 1));
        var trials = new SeededTrials(runs, Signature.of(RacyRuns.LOSS), runs, 1);
        trials.endAt(Integer.MAX_VALUE, Integer.MAX_VALUE);
        return new MissingSyncs(runs.first(), trials, lost).causeAndFix();
    }

    @Test
    void onlyTheNeededSyncIsNamed() {
        assertThat(
                causeAndFix(kinds -> kinds.contains("data of log-# in append")),
                contains(
                        is("cause: unsynced data of log-# in append"),
                        containsString("n2 write `log-7`; undone by the power loss at 00:00:00.050"),
                        startsWith("fix: an fsync of `log-7` after that write"),
                        containsString("4 of 4 branches failed without it, and none of 4 with it")));
    }

    @Test
    void aFolderIsPreferredToAFileWhoseSyncCommitsTheJournal() {
        assertThat(
                causeAndFix(kinds -> !kinds.isEmpty()).get(2),
                startsWith("fix: an fsync of the folder of `current` after that rename"));
    }

    @Test
    void theOldestLostNameIsPreferredToOneWhoseSyncKeepsItByChance() {
        List<LostChange> lost = List.of(
                new LostChange(20, 50, "n1", "name value-#", "rename", "value-7", false, List.of()),
                new LostChange(40, 50, "n1", "name draft", "create", "draft", false, List.of()));
        assertThat(causeAndFix(lost, kinds -> !kinds.isEmpty()).getFirst(), is("cause: unsynced name value-#"));
    }

    @Test
    void filesOfManyNamesFromOneCallerAreOneCause() {
        List<LostChange> lost = Stream.of("ant", "bee", "cat", "dog", "elk")
                .map(name -> "parts/" + name + ".val")
                .map(path -> new LostChange(10, 50, "n1", "data of " + path, "write", path, true, List.of("put")))
                .toList();
        assertThat(
                causeAndFix(lost, kinds -> !kinds.isEmpty()).getFirst(),
                is("cause: unsynced data of parts/*.val in put"));
    }

    @Test
    void theLastFlushOfABufferedFileIsTheCause() {
        List<LostChange> lost = Stream.of("save_key", "save_value", "finish")
                .map(code -> new LostChange(10, 50, "n1", "data of draft", "write", "draft", true, List.of(code)))
                .toList();
        assertThat(
                causeAndFix(lost, kinds -> !kinds.isEmpty()).getFirst(), is("cause: unsynced data of draft in finish"));
    }

    @Test
    void aCauseNamesNeitherImportPathsNorOffsets() {
        List<String> callers = List.of("example.org/store/wal.(*Log).add", "store+0x1f40", "main.serve");
        List<LostChange> lost = List.of(new LostChange(10, 50, "n1", "data of log", "write", "log", true, callers));
        assertThat(
                causeAndFix(lost, kinds -> !kinds.isEmpty()).getFirst(),
                is("cause: unsynced data of log in wal.(*Log).add < main.serve"));
    }

    @Test
    void aFailureThatNoSyncPreventsGetsNoAdvice() {
        assertThat(causeAndFix(_ -> false), is(empty()));
    }
}
