package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hunt.finding.Rate;
import hunt.finding.SavedFinding;
import hunt.finding.Signature;
import hunt.finding.Story;
import hunt.finding.WithoutProbes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Symptom;
import kit.UsageError;
import kit.cli.Commands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The run that {@code replay} and {@code shrink} make of a finding. */
class ReplayCommandTest {
    @TempDir
    private Path folder;

    /** Returns the finding's case. */
    private String save(String hunt, String... flags) throws IOException {
        new SavedFinding(
                        SavedFinding.FORMAT,
                        "finding",
                        new Signature("999/data.is-kept", Symptom.NONE, false),
                        "",
                        "",
                        new SavedFinding.Origin(hunt, "etcd", "", List.of(flags), "found_x.java"),
                        new SavedFinding.Recipe(3, List.of(), List.of(), List.of(), new Rate(8, 10), ""),
                        new SavedFinding.Sighting(
                                "c1",
                                "",
                                "",
                                "",
                                new Story(List.of(), "UTC", 0, List.of()),
                                false,
                                WithoutProbes.NOT_NEEDED))
                .write(folder);
        return Files.writeString(folder.resolve("found_x.java"), "Replay.on(\"etcd\")")
                .toRealPath()
                .toString();
    }

    private static List<String> arguments(ReplayCommand command, String... args) {
        return command.runArguments(Commands.parse(command.parser(), args));
    }

    @Test
    void givenOptionsReplaceThoseOfTheHuntAndLinksAreResolved() throws IOException {
        String found = save("248", "--target", "etcd", "--binary", "old");
        Path latest = Files.createSymbolicLink(folder.resolve("latest"), folder);
        assertThat(
                arguments(new ReplayCommand(), latest.toString(), "--binary=new", "--no-probes"),
                contains(found, "--target", "etcd", "--binary", "new", "--no-probes"));
    }

    @Test
    void shrinkingHasADefaultBudgetAndNeedsOnlyTheCase() throws IOException {
        String found = save("248");
        Files.delete(folder.resolve("finding.json"));
        assertThat(arguments(new ShrinkCommand(), found), contains(found, "--shrink-minutes", "3"));
        assertThat(
                arguments(new ShrinkCommand(), found, "--shrink-minutes", "9"),
                contains(found, "--shrink-minutes", "9"));
    }

    @Test
    void aUsersCaseRunsWhereItIs() throws IOException {
        String own = Files.createFile(folder.resolve("mine.java")).toString();
        Path schedule = Files.createFile(folder.resolve("schedule.json")).toRealPath();
        save(own);
        assertThat(
                arguments(new ReplayCommand(), folder.toString()),
                contains(own, "--schedule", schedule.toString(), "--timeout", "7200"));
    }

    @Test
    void otherJsonFilesAreNotTakenForALaterFormat() throws IOException {
        Path schedule = Files.writeString(folder.resolve("schedule.json"), "{\"nodes\": 1, \"steps\": []}");
        var error = assertThrows(UsageError.class, () -> arguments(new ReplayCommand(), schedule.toString()));
        assertThat(error.getMessage(), containsString("hunt --schedule "));
        Path summary = Files.writeString(folder.resolve("hunt.json"), "{}");
        error = assertThrows(UsageError.class, () -> arguments(new ReplayCommand(), summary.toString()));
        assertThat(error.getMessage(), containsString("a finding.json, its folder"));
    }

    @Test
    void aMaskedSecretMustBeGivenAgain() throws IOException {
        String found = save("438", "--s3-secret-key", "***");
        var error = assertThrows(UsageError.class, () -> arguments(new ReplayCommand(), found));
        assertThat(error.getMessage(), containsString("--s3-secret-key"));
        assertThat(
                arguments(new ReplayCommand(), found, "--s3-secret-key", "k"), contains(found, "--s3-secret-key", "k"));
    }
}
