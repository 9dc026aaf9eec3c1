package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import runner.SyntheticRepository;
import simulation.Programs;

/** Hunts a store with one planted defect, and reads the cause in its report. */
@Tag("nightly")
class CauseOfAFindingTest {
    @TempDir
    private Path project;

    @ParameterizedTest
    @CsvSource({
        "log, no-log-sync, append_value, fix: an fsync of `v.log` after that write",
        "files, no-draft-sync, publish_value, fix: an fsync of `draft` after that write",
        "files, no-folder-sync, publish_value, fix: an fsync of the folder of `v-"
    })
    void theSuggestedSyncTurnsTheReplayGreen(String server, String defect, String caller, String fix)
            throws IOException {
        Path finding = hunt(server + ":" + defect);
        String report = Files.readString(finding.resolve("finding.md"));
        assertThat(report, stringContainsInOrder("cause: unsynced", caller, fix));
        assertThat(report, not(containsString("fsync of `statistics`")));
        Files.writeString(project.resolve("defect"), server + ":");
        ChildProcess.Said replay = casebook("replay", finding.toString());
        assertThat(replay.text(), replay.exitCode(), is(0));
    }

    @ParameterizedTest
    @CsvSource({"crash, got SIGSEGV", "deadlock, a thread waits in futex"})
    void aCrashOrAStallHasItsSourceLine(String defect, String event) throws IOException {
        String report = Files.readString(hunt("log:" + defect).resolve("finding.md"));
        assertThat(report, stringContainsInOrder(event, "at update_index (defective_store.c:"));
    }

    /** Returns the folder of the finding. */
    private Path hunt(String defect) throws IOException {
        Files.copy(Programs.compile("defective_store"), project.resolve("store"));
        Files.writeString(project.resolve("defect"), defect);
        Files.writeString(project.resolve("store.yaml"), """
            kind: system
            services:
              store:
                command: ./store {client.port} {data} {here}/defect
            write: {http: "POST http://{store}/{value}"}
            read: {http: "GET http://{store}/"}
            """);
        ChildProcess.Said hunt = casebook("hunt", "--driver", "store.yaml", "--simulate", "--seed", "1");
        assertThat(hunt.text(), hunt.exitCode(), is(1));
        return project.resolve("runs/latest/881_system_hunt").toRealPath();
    }

    private ChildProcess.Said casebook(String... words) throws IOException {
        return SyntheticRepository.runIn(project, words);
    }
}
