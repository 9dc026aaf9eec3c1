package fault;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import cluster.LossyDisk;
import cluster.LossyDisks;
import cluster.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import kit.Case;
import kit.Leftovers;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.os.Sockets;
import links.wire.Wire;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toxiproxy.ToxiproxyServer;

/** What a server suffers from a broken disk process or proxy is not held against it. */
@Tag("long")
class BrokenToolsTest {
    @TempDir
    private Path folder;

    private void assertError(String cause, List<String> flags, Case.Body body) {
        Result result = TestCase.run(folder, flags, c -> {
            c.served();
            c.scoped(() -> body.run(c));
        });
        Assumptions.assumeFalse(result.verdict() == Verdict.SKIP, result.reason());
        assertThat(result.reason(), result.verdict(), is(Verdict.ERROR));
        assertThat(result.reason(), allOf(startsWith("Casebook's"), containsString(cause)));
    }

    @Test
    void anInternalErrorOfTheDisk() {
        assertError("NoSuchFileException", List.of("--fuse"), c -> {
            LossyDisk disk = LossyDisks.under(c, List.of("n1")).all().getFirst();
            Files.createDirectory(disk.folder().resolve("data"));
            disk.settle();
            Leftovers.deleteTree(c.workspace().dataFolder().resolve("disks/n1/data"));
            Files.writeString(
                    disk.folder().resolve("data/log"), "a", StandardOpenOption.CREATE, StandardOpenOption.SYNC);
        });
    }

    @Test
    void anInternalErrorOfAProxy() {
        assertError("planted", List.of(), c -> {
            Wire wire = c.closeAtEnd(new Wire("link", "127.0.0.1:0", _ -> {
                throw new OutOfMemoryError("planted");
            }));
            try (var client = Sockets.connect(wire.address(), 30_000)) {
                c.check("server.answers", client.getInputStream().read(), is(1));
            }
        });
    }

    @Test
    void theEndOfToxiproxy() throws IOException {
        Files.writeString(folder.resolve("version"), "2");
        Path standIn = Files.writeString(folder.resolve("toxiproxy"), """
            #!/bin/sh
            exec python3 -m http.server --directory "${0%/*}" --bind "$2" "$4"
            """);
        assertThat(standIn.toFile().setExecutable(true), is(true));
        assertError("Toxiproxy", List.of("--toxiproxy-bin", standIn.toString()), c -> {
            var _ = ToxiproxyServer.of(c);
            c.open(Node.class).getFirst().kill();
            c.check("server.answers", false, is(true));
        });
    }
}
