package systems.declared;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import driver.yaml.DriverValues;
import hunt.Hunt;
import hunt.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Repository;
import kit.Result;
import kit.TestCase;
import kit.Verdict;

/** A folder with {@code store.py}, in which a test replays steps on a system of its own. */
record SystemFolder(Path folder) {
    /** The command may be a slow wrapper. */
    static final String PYTHON =
            ChildProcess.output(List.of("python3", "-c", "import sys; print(sys.executable)")) + " -S";

    static final String WRITE = "write: {http: 'POST http://{a}/', body: '{value}'}\n";
    static final String READ = "read: {http: 'http://{a}/', within-seconds: 1}\n";
    static final String KILL = "await 10 writes; kill 1; recover; await write";

    /** The start of a file, up to the service {@code a}. */
    static String store(String defect) {
        return "kind: system\nservices:\n  a:\n    command: %s ./store.py {client} {data}/file %s\n"
                .formatted(PYTHON, defect);
    }

    void script(String name, String text) throws IOException {
        DriverValues.writeFile(folder.resolve(name), "#!/bin/sh\n" + text + "\n");
    }

    Result replay(String yaml, String steps, String... flags) throws IOException {
        Leftovers.deleteTree(folder.resolve("runs"));
        Files.copy(
                Repository.find().root().resolve("tests/systems/declared/store.py"),
                folder.resolve("store.py"),
                StandardCopyOption.REPLACE_EXISTING);
        List<String> words = new ArrayList<>(
                List.of("--seed=1", "--no-probes", "--driver=" + Files.writeString(folder.resolve("mine.yaml"), yaml)));
        words.addAll(List.of(flags));
        Replay replay =
                Replay.on("mine.yaml").attempts(1).steps(("settings disk-mode=real; round; " + steps).split("; ", -1));
        return TestCase.runOn(
                "declared", folder.resolve("runs"), words, replay.of(c -> Hunt.run(c, SystemTarget.forHunt(c))));
    }

    String summary() throws IOException {
        return Files.readString(folder.resolve("runs/999_test/hunt.json"));
    }

    static void assertVerdict(Result result, Verdict verdict, String... texts) {
        assertThat(result.toString(), result.verdict(), is(verdict));
        for (String text : texts) assertThat(result.toString(), containsString(text));
    }
}
