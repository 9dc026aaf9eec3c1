package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.emptyArray;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import driver.EmbeddedServer;
import driver.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.DriverFiles;
import kit.Repository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import systems.own.OwnServer;

/** The drivers that {@code --embedded} generates. */
class EngineSkeletonTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"--embedded, open()", "--embedded --sql, url()"})
    void aJavaSkeletonSaysWhatIsMissing(String flags, String method) throws IOException {
        new UserFolder(folder).newDriver("Mine.java", flags.split(" "));
        var engine = (Engine) load(folder.resolve("Mine.java"));
        var error = assertThrows(UnsupportedOperationException.class, () -> engine.open(folder, (_, all) -> all[0]));
        assertThat(error.getMessage(), containsString("fill in " + method + " in Mine.java"));
    }

    @Test
    void aYamlSkeletonListsEveryGuarantee() throws IOException {
        new UserFolder(folder).newDriver("mine", "--embedded", "--lang=go");
        assertThat(load(folder.resolve("mine.yaml")).guarantees(), contains(EmbeddedServer.Guarantee.values()));
    }

    @ParameterizedTest
    @CsvSource({"Mine.java, --queue", "Mine.java, --lang=go", "mine.yaml, --sql --lang=go", "mine.yaml, ''"})
    void aWrongCombinationWritesNothing(String file, String flags) {
        assertThat(NewDriverProcess.write(folder.resolve(file), ("--embedded " + flags).split(" ")), is(2));
        assertThat(folder.toFile().list(), is(emptyArray()));
    }

    @Test
    void theExampleLoadsAndUsesTheGeneratedHost() throws IOException {
        Path example = Repository.find().root().resolve("docs/examples/badger");
        assertThat(load(example.resolve("badger.yaml")).ports(), contains("client"));
        assertThat(Files.readString(example.resolve("host.go")), is(YamlSkeleton.template("EngineHost.go")));
    }

    private static EmbeddedServer load(Path file) throws IOException {
        assertThat(DriverFiles.isOfKind(file, EmbeddedServer.class, Repository.find()), is(true));
        return OwnServer.of(file, EmbeddedServer.class, Repository.find()).server();
    }
}
