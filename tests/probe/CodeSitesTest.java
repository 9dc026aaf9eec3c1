package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import trace.MemoryMapping;

class CodeSitesTest {
    @TempDir
    private Path folder;

    @Test
    void decodesTheLoadedCodeAfterItsFileWasReplaced() throws IOException {
        new Subjects(folder).build("cc -o window window.c");
        Path file = folder.resolve("window");
        ElfImage image;
        try (FileChannel channel = FileChannel.open(file)) {
            image = ElfImage.read(file, channel).orElseThrow();
        }
        MemoryMapping region = MemoryMapping.parse("1000-2000 r-xp 00000000 00:00 1 window");
        var program = new CodeSites.Loaded(new AddressSpace.Mapping(image, region), file);

        Files.delete(file);
        Files.writeString(file, "another build");

        List<CodeSites.Site> sites =
                program.after(image.entriesOf("debit").getFirst().offset());
        assertThat(sites, is(not(empty())));
    }
}
