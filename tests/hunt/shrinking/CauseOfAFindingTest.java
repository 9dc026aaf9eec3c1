package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.both;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import hunt.finding.SavedFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import runner.SyntheticRepository;
import simulation.Programs;

/** Hunts a store with planted defects, and reads the causes in its reports. */
@Tag("nightly")
class CauseOfAFindingTest {
    private static final String SINGLE = "{command: './store {client} {data} {here}/defect'}";
    private static final String CLUSTER =
            "{nodes: 3, members: {peers: '{client}'}, command: './store {client} {data} {here}/defect {peers}'}";
    private static final String[] SEARCH_ON = {"--keep-going", "--minutes", "0.3", "--shrink-minutes", "2"};
    private static final String[] SEARCH_ON_UNSHRUNK = {"--keep-going", "--minutes", "0.2", "--shrink-minutes", "0"};

    @TempDir
    private Path project;

    @ParameterizedTest
    @CsvSource({
        "log, no-log-sync, append_value, fix: an fsync of `v.log` after that write",
        "files, no-draft-sync, publish_value, fix: an fsync of `draft` after that write",
        "files, no-folder-sync, publish_value, fix: an fsync of the folder of `v-"
    })
    void theSuggestedSyncTurnsTheReplayOfAClusterGreen(String server, String defect, String caller, String fix)
            throws IOException {
        Path finding = hunt(CLUSTER, server + ":" + defect, "--shrink-minutes", "1");
        String report = Files.readString(finding.resolve("finding.md"));
        assertThat(report, stringContainsInOrder("cause: unsynced", caller, fix));
        assertThat(report, not(containsString("fsync of `statistics`")));
        Files.writeString(project.resolve("defect"), server + ":");
        ChildProcess.Said replay = casebook("replay", finding.toString(), "--runs", "10");
        assertThat(replay.text(), replay.exitCode(), is(0));
    }

    @ParameterizedTest
    @CsvSource({"crash, got SIGSEGV", "deadlock, a thread waits in futex"})
    void aCrashOrAStallHasItsSourceLine(String defect, String event) throws IOException {
        String report = Files.readString(hunt(SINGLE, "log:" + defect).resolve("finding.md"));
        assertThat(report, stringContainsInOrder(event, "at update_index (defective_store.c:"));
    }

    @Test
    void aLostStoreToAMappingIsNotBlamedOnTheNextSystemCall() throws IOException {
        assertThat(
                titlesIn(hunt(SINGLE, "log::mapped", "--shrink-minutes", "0")),
                contains(both(containsString("values.are-kept")).and(not(containsString("unsynced data")))));
    }

    @Test
    void twoMissingSyncsWithOneSymptomAreTwoFindings() throws IOException {
        assertThat(
                titlesIn(hunt(SINGLE, "mixed::no-log-sync:no-draft-sync", SEARCH_ON_UNSHRUNK)),
                containsInAnyOrder(
                        containsString("(unsynced data of v.log in put < append_value < store_value"),
                        containsString("(unsynced data of draft in put < publish_value < store_value")));
    }

    @Test
    void twoBugsWithOneSymptomThatNeedOtherFaultsAreTwoFindings() throws IOException {
        assertThat(
                titlesIn(hunt(SINGLE, "log::first-after-restart:clock", SEARCH_ON)),
                contains(containsString("values.are-kept"), containsString("values.are-kept")));
    }

    @Test
    void aBugThatNeedsNoKillIsNotNamedAfterOne() throws IOException {
        Path folder = hunt(SINGLE, "log::clock", "--faults", "kill,clock-step");
        assertThat(titlesIn(folder), contains(containsString("lost value without a crash")));
        assertThat(
                Files.readString(folder.resolve("finding.md")),
                both(containsString("faults in the saved run")).and(containsString("(lost value after a kill)")));
    }

    @Test
    void oneMissingSyncWithThreeSymptomsIsOneFinding() throws IOException {
        Path folder = hunt(SINGLE, "files::no-draft-sync:repairs", SEARCH_ON);
        assertThat(
                titlesIn(folder),
                contains(containsString("(unsynced data of draft in put < publish_value < store_value")));
        assertThat(Files.readString(folder.resolve("finding.md")), containsString("also shows as"));
    }

    @Test
    void anAcceptedCauseIsKnownUnderEachSymptomAndHidesNoOtherCause() throws IOException {
        hunt(SINGLE, "files::no-draft-sync", "--accept", "--shrink-minutes", "0");
        Files.writeString(project.resolve("defect"), "files::no-draft-sync:repairs");
        ChildProcess.Said known = search("--minutes", "0.3");
        assertThat(known.text(), known.exitCode(), is(0));
        assertThat(known.text(), containsString("XFAIL"));
        Files.writeString(project.resolve("defect"), "mixed::no-draft-sync:no-log-sync");
        ChildProcess.Said other = search("--shrink-minutes", "0");
        assertThat(other.text(), other.exitCode(), is(1));
        assertThat(
                titlesIn(latest()),
                contains(containsString("(unsynced data of v.log in put < append_value < store_value")));
    }

    @Test
    void anAcceptedCauseHidesNoOtherCodeThatLeavesTheSameFileUnsynced() throws IOException {
        hunt(SINGLE, "log::no-log-sync:late-values", "--accept", "--shrink-minutes", "0");
        Files.writeString(project.resolve("defect"), "log::no-log-sync:late-values:no-late-sync");
        ChildProcess.Said other = search("--shrink-minutes", "0");
        assertThat(other.text(), other.exitCode(), is(1));
        assertThat(titlesIn(latest()), contains(stringContainsInOrder("unsynced data of v.log", "append_late_value")));
    }

    @Test
    void aRareFailureKeepsItsDrawsWhileEarlierFaultsAreSkipped() throws IOException {
        String report = Files.readString(hunt(SINGLE, "log::rare", "--minutes", "3", "--shrink-minutes", "10")
                .resolve("finding.md"));
        assertThat(report, matchesPattern("(?s).*faults in the saved run: [1-3], at first \\d\\d.*"));
    }

    private static List<String> titlesIn(Path folder) {
        return SavedFinding.allIn(folder).stream().map(SavedFinding::title).toList();
    }

    /** Returns the folder of the findings. */
    private Path hunt(String service, String defect, String... options) throws IOException {
        Files.copy(Programs.compile("defective_store"), project.resolve("store"));
        Files.writeString(project.resolve("defect"), defect);
        Files.writeString(project.resolve("store.yaml"), """
            kind: system
            services:
              store: %s
            write: {http: "POST http://{store}/{value}"}
            read: {http: "GET http://{store}/"}
            """.formatted(service));
        ChildProcess.Said hunt = search(options);
        assertThat(hunt.text(), hunt.exitCode(), is(1));
        return latest();
    }

    private ChildProcess.Said search(String... options) throws IOException {
        String[] words = {"hunt", "--driver", "store.yaml", "--simulate", "--seed", "1"};
        return casebook(ArrayUtils.addAll(words, options));
    }

    private Path latest() throws IOException {
        return project.resolve("runs/latest/881_system_hunt").toRealPath();
    }

    private ChildProcess.Said casebook(String... words) throws IOException {
        return SyntheticRepository.runIn(project, words);
    }
}
