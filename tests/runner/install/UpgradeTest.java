package runner.install;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Leftovers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades and uninstalls a tiny release in which the user has worked. */
class UpgradeTest {
    @TempDir
    private Path release;

    @TempDir
    private Path prefix;

    private Place place;

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @BeforeEach
    void installAndWork() throws IOException {
        for (String name : Collection.NEEDED)
            write(release.resolve(name.contains(".") ? name : name + "/shipped"), "first");
        write(release.resolve("lib/Retired.java"), "first");
        place = new Place(prefix);
        place.install(release);
        write(place.collection().resolve("cases/mine.java"), "mine");
        write(place.collection().resolve("expected/shipped"), "edited");
        write(place.collection().resolve("runs/1/case.log"), "mine");
        write(place.collection().resolve(".cache/classes"), "built");
        Files.delete(release.resolve("lib/Retired.java"));
        write(release.resolve("expected/shipped"), "second");
    }

    private List<String> installed() {
        return Leftovers.below(place.collection());
    }

    @Test
    void anUpgradeKeepsOwnFilesInPlaceAndEditedOnesBesideIt() throws IOException {
        Path saved = place.install(release).orElseThrow();
        assertThat(installed(), hasItems("cases/mine.java", "runs/1/case.log"));
        assertThat(Leftovers.below(place.collection().resolve("lib")), contains("shipped"));
        assertThat(Files.readString(place.collection().resolve("expected/shipped")), is("second"));
        assertThat(Leftovers.below(saved), contains("expected/shipped"));
        assertThat(Files.readString(saved.resolve("expected/shipped")), is("edited"));
        assertThat(place.install(release).isPresent(), is(false));
        assertThat(installed(), hasItems("cases/mine.java"));
    }

    @Test
    void anInstallationWithoutAManifestLosesNothingThatDiffers() throws IOException {
        Files.deleteIfExists(place.collection().resolve(InstalledFiles.MANIFEST));
        Path saved = place.install(release).orElseThrow();
        assertThat(Leftovers.below(saved), contains("cases/mine.java", "expected/shipped", "lib/Retired.java"));
        assertThat(installed(), hasItems("runs/1/case.log"));
    }

    @Test
    void uninstallingLeavesOwnFilesForTheNextInstallation() throws IOException {
        place.remove(release);
        assertThat(
                installed(),
                contains(InstalledFiles.MANIFEST, "cases/mine.java", "expected/shipped", "runs/1/case.log"));
        place.install(release);
        assertThat(installed(), hasItems("cases/mine.java", "cases/shipped"));
    }
}
