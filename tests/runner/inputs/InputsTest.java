package runner.inputs;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertThrows;

import driver.yaml.YamlServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Leftovers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import runner.UserFolder;
import runner.inputs.Input.Status;

class InputsTest {
    @TempDir
    private Path folder;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private void touch(String... names) throws IOException {
        for (String name : names) write(name, "text");
    }

    private static List<String> files(Path driver, Status status) throws IOException {
        return Inputs.of(driver).all().stream()
                .filter(input -> input.status() == status)
                .map(input -> input.path().toString())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "--embedded --lang python, , ",
        "--embedded --lang go, my-engine/engine, (cd my-engine && go mod tidy && go build -o engine)",
        "--embedded --lang rust, my-engine/target/release/engine, (cd my-engine && cargo build --release)",
        "--lang python, , ",
        "--lang go, , ",
        "--lang rust, my-client/target/debug/client, (cd my-client && cargo build)"
    })
    void aGeneratedDriverIsComplete(String flags, String binary, String build) throws IOException {
        new UserFolder(folder).newDriver("my.yaml", flags.split(" "));
        Object[] generated = Leftovers.below(folder).toArray();
        touch("notes.txt", "my-engine/local.conf", "my-engine/target/generated.rs");
        if (binary != null) write(binary, "\0").toFile().setExecutable(true);
        assertThat(files(folder.resolve("my.yaml"), Status.INCLUDED), containsInAnyOrder(generated));
        if (build != null) assertThat(Inputs.of(folder.resolve("my.yaml")).buildCommands(), contains(build));
    }

    @Test
    void aBuiltGoClientBringsTheSourcesThatItNames() throws IOException {
        touch("my-client/main.go", "server/main.go", "unrelated.go");
        for (String program : List.of("my-client", "server"))
            write("bin/" + program, "\0/usr/lib/go/os.go\0" + folder + "/" + program + "/main.go\0")
                    .toFile()
                    .setExecutable(true);
        Path driver = write("my.yaml", "command: ./bin/server\nclient: ./bin/my-client\n");
        assertThat(files(driver, Status.INCLUDED), contains("my.yaml", "my-client/main.go"));
        assertThat(Inputs.of(driver).buildCommands(), contains("go build -o bin/my-client my-client/main.go"));

        write("bin/my-client", "\0" + folder + "/my-client/main.go\0" + folder + "/server/main.go\0");
        assertThat("it shares a package with the server", files(driver, Status.INCLUDED), contains("my.yaml"));
    }

    @Test
    void aGoProgramBelowCmdIsBuiltFromItsPackage() throws IOException {
        touch("e/go.mod", "e/cmd/srv/main.go", "e/internal/target/fast.s");
        write("e/bin/srv", "\0").toFile().setExecutable(true);
        Path driver = write("my.yaml", "command: ./e/bin/srv");
        assertThat(
                files(driver, Status.INCLUDED),
                contains("my.yaml", "e/cmd/srv/main.go", "e/go.mod", "e/internal/target/fast.s"));
        assertThat(
                Inputs.of(driver).buildCommands(), contains("(cd e && go mod tidy && go build -o bin/srv ./cmd/srv)"));
    }

    @Test
    void valuesNameFilesAndCommentsDoNot() throws IOException {
        touch("my sérver.sh", "a.conf", "b.conf", "prod.conf", "log/old.py");
        Path yaml = write("my.yaml", """
            # never with prod.conf
            kind: log
            command: sh "./my sérver.sh" --config={here}/a.conf # nor prod.conf
            files:
              node.conf: |
                # not prod.conf
                include ./b.conf
            """);
        assertThat(files(yaml, Status.INCLUDED), contains("my.yaml", "my sérver.sh", "a.conf", "b.conf"));
        write("parts/Part.java", "class Part { String file = \"b.conf\"; }");
        Path java = write("Store.java", """
            //SOURCES parts/*.java
            //FILES settings=a.conf
            //ARCHIVE log
            /* "prod.conf" */ class Store { char quote = '"'; // "prod.conf"
                String[] words = {"http://host", "my sérver.sh"}; }
            """);
        assertThat(
                files(java, Status.INCLUDED),
                contains("Store.java", "parts/Part.java", "a.conf", "my sérver.sh", "b.conf", "log/old.py"));
    }

    @Test
    void pythonImportsAreFollowed() throws IOException {
        touch("app/one.py", "app/two.py", "app/unused.py", "store/__init__.py", "store/wal.py", "store/index.py");
        write("app/main.py", "import os, one as first; import two\r\n# import unused\nfrom store.log import *");
        write("store/log.py", "from . import (\n  wal,  # (the log)\n  index)\nimport main");
        assertThat(
                files(write("my.yaml", "command: python3 ./app/main.py"), Status.INCLUDED),
                contains(
                        "my.yaml",
                        "app/main.py",
                        "app/one.py",
                        "app/two.py",
                        "store/__init__.py",
                        "store/log.py",
                        "store/wal.py",
                        "store/index.py"));
    }

    @Test
    void onlyAnExactPathBringsInAConfidentialFile(@TempDir Path elsewhere) throws IOException {
        touch("prod.env", ".token", "tls/test.pem", "tls/real.pem", "src/a.go", "src/paid/b.go", "go.mod", "other.go");
        write("server", "\0").toFile().setExecutable(true);
        Files.createSymbolicLink(folder.resolve("linked.conf"), Files.createFile(elsewhere.resolve("private")));
        Path driver = write("my.yaml", """
            command: ./server ./prod.env ./.token ./linked.conf
            archive: [tls, ./tls/test.pem, "src/**/*.go", "!src/paid"]
            """);
        assertThat(files(driver, Status.INCLUDED), contains("my.yaml", "tls/test.pem", "src/a.go"));
        assertThat(files(driver, Status.CONFIDENTIAL), contains("prod.env", ".token", "tls/real.pem"));
        assertThat(files(driver, Status.EXCLUDED), contains("src/paid/b.go"));
        assertThat(files(driver, Status.OUTSIDE), contains("linked.conf"));
        assertThat(files(driver, Status.BINARY), contains("server"));
    }

    @ParameterizedTest
    @CsvSource({"../other, below this file's folder", "\"src/[a\", malformed", "!private.conf, needs quotes"})
    void aWrongPatternIsReportedBeforeTheHunt(String pattern, String message) throws IOException {
        Path driver = write("my.yaml", "kind: engine\ncommand: engine\narchive:\n- " + pattern + "\n");
        assertThat(
                assertThrows(IOException.class, () -> YamlServer.read(driver)).getMessage(), containsString(message));
    }
}
