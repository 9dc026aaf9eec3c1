package runner.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import kit.Leftovers;
import kit.cleanup.CommandEnd;
import kit.text.SecretSamples;
import kit.text.SecretSamples.Sample;
import kit.text.Secrets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets in the data and the sources of a finding. */
class ArchiveContentsTest {
    private final Path folder;
    private final Path data;
    private final FileSystem zip;
    private final ArchiveContents contents;

    ArchiveContentsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        data = Files.createDirectories(folder.resolve("data/c1-n1"));
        zip = FileSystems.newFileSystem(folder.resolve("finding.zip"), Map.of("create", true));
        contents = new ArchiveContents(zip);
    }

    @AfterEach
    void close() throws IOException {
        zip.close();
        CommandEnd.forget();
    }

    private List<String> entries() {
        return Leftovers.below(zip.getPath("/"));
    }

    @Test
    void noDataFileBringsASecretIn() throws IOException {
        List<Sample> samples = new ArrayList<>();
        for (String secret : SecretSamples.secrets(7)) {
            Secrets.keep(secret);
            samples.addAll(SecretSamples.of(secret));
        }
        for (int i = 0; i < samples.size(); i++) {
            Files.writeString(
                    data.resolve(i + ".txt"), "value " + samples.get(i).text() + "\n", ISO_8859_1);
            Files.writeString(
                    data.resolve(i + ".db"), "\0\1value" + samples.get(i).text() + "next", ISO_8859_1);
        }
        Files.writeString(data.resolve("clean.db"), "\0\1value");
        contents.addEvidence(data, folder);
        for (String entry : entries())
            assertThat(entry, SecretSamples.foundIn(Files.readAllBytes(zip.getPath(entry)), samples), is(empty()));
        assertThat(entries(), hasItem("data/c1-n1/clean.db"));
        assertThat(contents.listing(), containsString("c1-n1/0.txt: secrets are replaced by stars"));
        assertThat(contents.listing(), containsString("c1-n1/0.db: LEFT OUT, it holds a secret"));
    }

    @Test
    void compressedDataIsSearched() throws IOException {
        Secrets.keep("made-up-secret");
        try (var out = new GZIPOutputStream(Files.newOutputStream(data.resolve("dump.gz")))) {
            out.write("made-up-secret ".repeat(50).getBytes(ISO_8859_1));
        }
        contents.addEvidence(data, folder);
        assertThat(entries(), is(empty()));
    }

    @Test
    void aStateThatAReplayOpensIsNeverChanged() throws IOException {
        Secrets.keep("made-up-secret");
        Files.writeString(data.resolve("wal"), "crc=1 made-up-secret");
        Files.writeString(data.resolve("index"), "clean");
        contents.addState(data, folder);
        assertThat(entries(), is(empty()));
        assertThat(contents.listing(), containsString("data/c1-n1: LEFT OUT"));
    }

    @Test
    void aPasswordThatOnlyAStartScriptKnowsIsMasked() throws IOException {
        String script = "export DB_PASS=%s\nexec server --data \"$1\"\n";
        Path name = Path.of("start.sh");
        contents.addSource(Files.writeString(folder.resolve(name), script.formatted("made-up-4")), name, "named");
        assertThat(Files.readString(zip.getPath("start.sh")), is(script.formatted("MASKED_SECRET")));
    }

    @Test
    void aSourceIsMaskedOnlyIfItStillRuns() throws IOException {
        Secrets.keep("redis");
        String settings = "env: {DB_PASS: %s}\nclient: [login, \"%<s\"]\n";
        for (var source : Map.of("sound.yaml", settings.formatted("redis"), "damaged.yaml", "command: redis --port 1")
                .entrySet()) {
            Path name = Path.of(source.getKey());
            contents.addSource(Files.writeString(folder.resolve(name), source.getValue()), name, "the driver");
        }
        assertThat(entries(), contains("sound.yaml"));
        assertThat(Files.readString(zip.getPath("sound.yaml")), is(settings.formatted("MASKED_SECRET")));
        assertThat(contents.listing(), containsString("damaged.yaml: LEFT OUT"));
    }
}
