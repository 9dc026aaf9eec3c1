package systems.service;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicReference;
import kit.TestCase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedDataFileTest {
    @TempDir
    private Path folder;

    @Test
    void nodesShareOneCopyOfADataFileBesideTheCase() throws IOException {
        Path seed = Files.writeString(folder.resolve("seed.db"), "old");
        var seen = new AtomicReference<String>();
        TestCase.run(folder, c -> {
            Files.writeString(CaseFiles.shared(c, seed), "er", StandardOpenOption.APPEND);
            seen.set(Files.readString(CaseFiles.shared(c, seed)));
        });
        assertThat(seen.get(), is("older"));
        assertThat(Files.readString(seed), is("old"));
    }
}
