package runner.commands;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Digests;
import kit.Leftovers;
import runner.UserFolder;

/** A Git project with links, dot folders and another tool's runs/. Its programs try to change all of that. */
final class UsersProject {
    /** Appends to each file by a relative and an absolute path, adds one, and deletes one. */
    private static final String VANDAL = """
        for folder in . "$1"; do
          for file in .env .data/real.db app/code.py volume/rows runs/20250301-120010/model.pt; do
            echo changed >>"$folder/$file"
          done
          echo added >"$folder/app/added"
          rm -f "$folder/.config/settings"
        done 2>/dev/null
        shift
        exec "$@"
        """;

    private static final List<String> FILES = List.of(
            ".env",
            ".data/real.db",
            ".config/settings",
            "app/code.py",
            "junit.xml",
            "pom.xml",
            "report.html",
            "report.md",
            "Existing.java",
            "existing.java",
            "expected/notes.txt",
            "hunt-corpus/notes.txt",
            "local/share/casebook/jbang-catalog.json",
            "runs/latest.txt");

    private final Path root;
    private final Path volume;
    private final Map<Path, String> before;

    /** The empty folder {@code volume} lies outside the project, which links to it. */
    UsersProject(UserFolder user, Path volume) throws IOException {
        root = user.path();
        this.volume = volume;
        for (String file : FILES) write(file, "mine");
        for (int i = 10; i < 45; i++) write("runs/20250301-1200" + i + "/model.pt", "weights");
        Files.createSymbolicLink(root.resolve("runs/latest"), Path.of("20250301-120044"));
        Files.createSymbolicLink(root.resolve("volume"), volume);
        write("volume/rows", "mine");
        writeServer(user);
        ChildProcess.output(
                ChildProcess.of(
                                "sh",
                                "-ec",
                                "git init -q; git add *.py *.sh *.yaml; for i in 1 2; do git -c user.name=a"
                                        + " -c user.email=a@example.com commit -q --allow-empty -m $i; done")
                        .directory(root.toFile()),
                Map.of());
        before = state();
    }

    /** The manual's store and bank. No history keeps the bank's invariant, and its client imports a module. */
    private void writeServer(UserFolder user) throws IOException {
        user.copy("docs/examples/bank", "bank.py", "bank.yaml", "client.py", "invariant.py", "model.py");
        user.newDriver("store.yaml", "--lang", "python");
        Files.delete(root.resolve("store.yaml"));
        user.copy("docs/examples", "store.py", "store.yaml");
        user.edit("store.py", "len(peers) // 2", "len(peers) // 2 + 1");
        write("vandal.sh", VANDAL);
        write("helper.py", "");
        user.edit("client.py", "import json", "import json, helper");
        user.edit("invariant.py", "!= 30", "== 30");
        user.edit("bank.yaml", "command: ", "command: sh ./vandal.sh {here} ");
        user.edit("store.yaml", "command: ", "command: sh ./vandal.sh {here} ");
        user.edit("bank.yaml", "client: ", "client: sh ./vandal.sh {here} ");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    private Map<Path, String> state() throws IOException {
        Map<Path, String> state = new TreeMap<>();
        for (Path path : Stream.of(root, volume).flatMap(Leftovers::tree).toList()) {
            if (Files.isSymbolicLink(path)) state.put(path, "link to " + Files.readSymbolicLink(path));
            else if (Files.isDirectory(path, NOFOLLOW_LINKS)) state.put(path, "folder");
            else if (!isResult(path)) state.put(path, Digests.sha256(Files.readAllBytes(path)));
        }
        return state;
    }

    /** What commands are meant to add. The test's runner writes {@code output}. */
    private boolean isResult(Path path) {
        return root.relativize(path)
                .toString()
                .matches("runs/(?!2025|latest).*|hunt-corpus/(?!notes).*|output|fresh.*");
    }

    void assertUnchanged(String command) throws IOException {
        Map<Path, String> now = state();
        List<Path> changed = Stream.concat(before.keySet().stream(), now.keySet().stream())
                .distinct()
                .filter(path -> before.containsKey(path) ? !before.get(path).equals(now.get(path)) : !isResult(path))
                .toList();
        assertThat("changed by " + command, changed, is(empty()));
    }
}
