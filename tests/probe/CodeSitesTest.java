package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import trace.MemoryMapping;

class CodeSitesTest {
    private static final byte RETURN = (byte) 0xc3;

    @TempDir
    private Path folder;

    private Path file;
    private ElfImage image;
    private CodeSites.Loaded program;

    @BeforeEach
    void load() throws IOException {
        new Subjects(folder).build("cc -o window window.c");
        file = folder.resolve("window");
        try (FileChannel channel = FileChannel.open(file)) {
            image = ElfImage.read(file, channel).orElseThrow();
        }
        MemoryMapping region = MemoryMapping.parse("1000-2000 r-xp 00000000 00:00 1 window");
        program = new CodeSites.Loaded(new AddressSpace.Mapping(image, region), file);
    }

    private List<CodeSites.Site> sitesOf(String function) {
        return program.after(image.entriesOf(function).getFirst().offset());
    }

    @Test
    void decodesTheLoadedCodeAfterItsFileWasReplaced() throws IOException {
        Files.delete(file);
        Files.writeString(file, "another build");

        assertThat(sitesOf("debit"), is(not(empty())));
        assertThat(sitesOf("credit"), is(not(empty())));
    }

    /** A write in place shows in the mapping, so it empties each function that has not been decoded yet. */
    @Test
    void decodesAFunctionOnlyWhenItsSitesAreNeeded() throws IOException {
        List<CodeSites.Site> sites = sitesOf("debit");
        byte[] returns = new byte[(int) Files.size(file)];
        Arrays.fill(returns, RETURN);
        Files.write(file, returns, StandardOpenOption.WRITE);

        assertThat(sitesOf("debit"), is(sites));
        assertThat(sitesOf("credit"), is(empty()));
    }
}
