package kit.cleanup;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Result;
import kit.Verdict;
import kit.text.ResultFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import runner.CaseFile;
import runner.CaseOutcome;
import runner.Requirements;
import runner.RunResult;
import runner.Turn;
import runner.report.Reports;

/** The results of a run stay for as long as it goes on, and until thirty others have come after it. */
class RunFoldersTest {
    @TempDir
    Path runs;

    private List<String> names() {
        return List.of(runs.toFile().list());
    }

    private void thirtyOf(LocalDate day) throws IOException {
        String date = day.format(DateTimeFormatter.BASIC_ISO_DATE);
        for (int i = 10; i < 40; i++) ownRun(date + "-0000" + i);
    }

    private Path ownRun(String name) throws IOException {
        return write(name + "/.casebook-run", "").getParent();
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(runs.resolve(name).getParent());
        return Files.writeString(runs.resolve(name), text);
    }

    private Path caseOfEarlierRelease(String run, Verdict verdict) throws IOException {
        Path folder = write(run + "/001_a/case.log", "").getParent();
        Result.broken("001_a", "", "store", verdict, "").write(folder.resolve("result.json"));
        return folder;
    }

    @Test
    void aNewRunIsTheNewestWhateverTheClockSays() throws IOException {
        thirtyOf(LocalDate.now().plusDays(1));
        List<String> made = new ArrayList<>();
        for (int i = 0; i < 3; i++)
            made.add(RunFolders.begin(runs).getFileName().toString());
        RunFolders.prune(runs);
        assertThat(made, is(made.stream().sorted().toList()));
        assertThat(names(), hasItems(made.toArray(String[]::new)));
    }

    @Test
    void runsThatBeginTogetherHaveFoldersOfTheirOwn() throws Exception {
        List<Callable<Path>> together = new ArrayList<>();
        for (int i = 0; i < 8; i++) together.add(() -> RunFolders.begin(runs));
        List<Path> made = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var begun : threads.invokeAll(together)) made.add(begun.get());
        }
        assertThat(made.stream().distinct().toList(), hasSize(8));
    }

    @Test
    void theOldestGoUnlessTheyGoOnOrAreNoRuns() throws IOException {
        thirtyOf(LocalDate.of(2020, 2, 2));
        ownRun("20200101-000000");
        Path goesOn = ownRun("20200101-000001");
        Files.createDirectory(runs.resolve("0-notes"));
        try (var file = FileChannel.open(goesOn.resolve(".held"), CREATE, WRITE)) {
            assertThat(file.lock().isValid(), is(true));
            RunFolders.prune(runs);
            assertThat(names(), allOf(hasItems("20200101-000001", "0-notes"), not(hasItem("20200101-000000"))));
        }
        RunFolders.prune(runs);
        assertThat(Files.exists(goesOn), is(false));
    }

    /** A file in the place of its folder stands for a disk that cannot be written. */
    @Test
    void aResultWaitsUntilItsDiskCanBeWritten() throws Exception {
        Path folder = Files.writeString(runs.resolve("disk"), "");
        Thread owner = Thread.startVirtualThread(() -> {
            LockSupport.parkNanos(500_000_000);
            folder.toFile().delete();
        });
        ResultFile.keep(folder.resolve("result.json"), new byte[] {1, 2, 3});
        owner.join();
        assertThat(Files.readAllBytes(folder.resolve("result.json")), is(new byte[] {1, 2, 3}));
        assertThat(Leftovers.entries(folder), hasSize(1));
    }

    @Test
    void theReportsOfAFailedRunStayForADay() throws IOException {
        thirtyOf(LocalDate.of(2020, 2, 2));
        Path run = ownRun("20200101-000000");
        Path data = Files.createDirectories(run.resolve("001_red/data"));
        var turn = new Turn(new CaseFile(Path.of("001_red.java"), Optional.empty(), Optional.empty()), 1);
        Result result = Result.broken("001_red", "", "store", Verdict.FAIL, "wrong");
        var outcome = new CaseOutcome(turn, result, data.getParent(), "", List.of(), null);
        new Reports()
                .runEnded(new RunResult(
                        run,
                        Instant.EPOCH,
                        "",
                        "store",
                        1,
                        Requirements.NONE,
                        0,
                        false,
                        List.of(outcome),
                        List.of(),
                        () -> "1.0"));
        RunFolders.prune(runs);
        assertThat(Files.exists(run.resolve("report.html")), is(true));
        assertThat(Files.exists(data), is(false));
        Files.setLastModifiedTime(
                run.resolve(".failed"), FileTime.from(Instant.now().minus(Duration.ofHours(25))));
        RunFolders.prune(runs);
        assertThat(Files.exists(run), is(false));
    }

    @Test
    void foldersOfOtherToolsStay() throws IOException {
        thirtyOf(LocalDate.of(2020, 2, 2));
        List<Path> foreign = List.of(
                write("20200101-000000/model.pt", "weights"),
                write("20200101-000001/trial/result.json", "{\"loss\": 1}"),
                write("20200101-000001/trial/case.log", ""),
                write("20200101-000002", "a file"),
                write("99999999-999999/notes", "no date"));
        Path run = RunFolders.begin(runs);
        RunFolders.prune(runs);
        assertThat(foreign.stream().filter(Files::exists).toList(), is(foreign));
        assertThat(RunFolders.all(runs).stream().max(Path::compareTo), is(Optional.of(run)));
    }

    @Test
    void runsOfEarlierReleasesArePrunedUnlessTheyKeptArtifacts() throws IOException {
        thirtyOf(LocalDate.of(2020, 2, 2));
        Path failed = Files.createDirectory(
                caseOfEarlierRelease("20200101-000000", Verdict.FAIL).resolve("data"));
        Path kept = Files.createDirectory(
                caseOfEarlierRelease("20200101-000001", Verdict.PASS).resolve("data"));
        caseOfEarlierRelease("20200101-000002", Verdict.FAIL);
        Path summary = write("20200101-000002/run.json", "{\"commandLine\": \"casebook 001 --keep-artifacts\"}");
        RunFolders.prune(runs);
        assertThat(Stream.of(failed, kept, summary).filter(Files::exists).toList(), contains(kept, summary));
    }

    @Test
    void aKeptRunIsNeverPruned() throws IOException {
        thirtyOf(LocalDate.of(2020, 2, 2));
        Path round = Files.createDirectory(ownRun("20200101-000000").resolve("round-2"));
        RunFolders.keep(round);
        RunFolders.prune(runs);
        assertThat(Files.exists(round), is(true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "folder", "link"})
    void aForeignLatestStays(String kind) throws IOException {
        Path latest = runs.resolve("latest");
        Path experiment = write("20200101-000000/model.pt", "weights").getParent();
        if (kind.equals("link")) Files.createSymbolicLink(latest, experiment.getFileName());
        Path file = write(kind.equals("file") ? "latest" : "latest/notes", "mine");
        Path text = write("latest.txt", "mine");
        Path found = Files.createDirectory(RunFolders.begin(runs).resolve("001_a"));
        assertThat(List.of(Files.readString(file), Files.readString(text)), everyItem(is("mine")));
        assertThat(RunFolders.resolveLatest(latest.resolve("001_a")), is(found));
    }
}
