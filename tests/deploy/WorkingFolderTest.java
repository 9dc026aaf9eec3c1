package deploy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.Leftovers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkingFolderTest {
    @TempDir
    private Path home;

    @TempDir
    private Path node;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.writeString(home.resolve(file), text);
    }

    private String run(String script) {
        var launch = Launch.of(List.of("sh", "-ec", script))
                .inStandInFor(List.of(home.resolve("project"), home.resolve("driver")));
        var folder = new WorkingFolder(node, launch, _ -> {});
        String output = ChildProcess.output(
                ChildProcess.of(launch.firstCommand()).directory(folder.path().toFile()), Map.of());
        folder.removeBorrowed();
        return output;
    }

    @Test
    void relativePathsFindTheFilesOfTheUser() throws IOException {
        write("project/bin/start.sh", "cat conf/a.yaml .env ../other/c conf/d.yaml $1");
        write("project/conf/a.yaml", "a");
        write("project/.env", "b");
        write("other/c", "c");
        write("driver/conf/a.yaml", "hidden by the first folder");
        write("driver/conf/d.yaml", "d");
        write("project/seed.db", "e");
        assertThat(run("sh bin/start.sh seed.db"), is("abcde"));
    }

    @Test
    void aNodeNeitherSeesNorChangesEarlierData() throws IOException {
        write(
                "project/start.sh",
                "for f in store.db data/meta state.json; do echo new >>$f; done; cat store.db data/*");
        List<String> earlier =
                List.of("project/store.db", "project/data/1.wal", "project/data/meta", "project/state.json");
        for (String file : earlier) write(file, "old");
        assertThat(run("sh start.sh"), is("new\nnew"));
        for (String file : earlier) assertThat(file, Files.readString(home.resolve(file)), is("old"));
        assertThat(Leftovers.below(node), contains("project/data/meta", "project/store.db"));
    }

    @Test
    void theCorpusOfAHuntIsNotListed() throws IOException {
        write("project/hunt-corpus/v1/explored.json", "{}");
        write("project/start.sh", "ls");
        assertThat(run("sh start.sh"), is("start.sh"));
    }

    @Test
    void aHiddenDataFolderIsEmpty() throws IOException {
        write("project/.data/bank.db", "old");
        assertThat(run("cd .data; echo new >>$(echo bank).db; cat *"), is("new"));
        assertThat(Files.readString(home.resolve("project/.data/bank.db")), is("old"));
    }

    @ParameterizedTest
    @CsvSource({
        "python3 -m store, true",
        "go run ./cmd/store, true",
        "./gradlew run, false",
        "sh -c exec cargo run -q, false",
        "../../bin/store, false"
    })
    void someCommandsNeedTheRealFolder(String command, boolean suits) {
        assertThat(WorkingFolder.suits(Launch.of(List.of(command.split(" ")))), is(suits));
    }
}
