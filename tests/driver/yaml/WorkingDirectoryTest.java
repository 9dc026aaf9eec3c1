package driver.yaml;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import runner.WarmUserFolder;

/** Nodes that write to their working directory. */
@Tag("long")
class WorkingDirectoryTest {
    @AutoClose
    private final WarmUserFolder user = WarmUserFolder.take();

    @BeforeEach
    void writeDriver() throws IOException {
        user.newDriver("own.yaml", "--lang", "python", "--log");
        user.copy("tests/driver/yaml", "memory.py");
        Files.writeString(user.path().resolve("own.yaml"), """
            kind: log
            command: sh start.sh
            files: {start.sh: "exec python3 -m memory {client.port} {peers} 9>>own.db"}
            members: {peers: "{client}"}
            peer-ports: []
            features: local-reads
            client: python3 {here}/own-client.py
            """);
    }

    @Test
    void nothingLandsInTheFolderOfTheUser() throws IOException {
        user.run("110 --driver own.yaml --min 1", 0);
        assertThat(Files.exists(user.path().resolve("own.db")), is(false));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aSharedDatabaseIsReported() throws IOException {
        user.edit("own.yaml", "exec python3", "cd '{here}'; exec python3");
        assertThat(user.run("110 --driver own.yaml", 3), containsString("both write to"));
    }
}
