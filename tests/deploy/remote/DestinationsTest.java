package deploy.remote;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.On;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DestinationsTest {
    @ParameterizedTest
    @CsvSource({
        "unix:///run/docker.sock,127.0.0.1",
        "tcp://localhost:2375,127.0.0.1",
        "ssh://me@engine.example:22,engine.example"
    })
    void portsArePublishedOnTheMachineOfTheEngine(String endpoint, String host) {
        assertThat(ComposeProject.hostOf(endpoint), is(host));
    }

    @ParameterizedTest
    @CsvSource({"h1,h1", "me@corp.example@h1:2222,-p 2222 me@corp.example@h1"})
    void aUserNameMayHaveAnAtSign(String name, String words) {
        assertThat(SshHosts.destination(name).replace("'", ""), is(words));
    }

    @Test
    void onlyADefaultFileHasAnOverride(@TempDir Path folder) throws IOException {
        Path override = Files.createFile(folder.resolve("compose.override.yml"));
        assertThat(composeFiles(folder.resolve("compose.yaml")), hasItem(override));
        assertThat(composeFiles(folder.resolve("compose.test.yaml")), hasSize(1));
    }

    private static List<Path> composeFiles(Path named) {
        return new On("compose", List.of(named.toString()), false).composeFiles();
    }
}
