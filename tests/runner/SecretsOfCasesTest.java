package runner;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import cluster.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import kit.Leftovers;
import kit.TestCase;
import kit.TextFile;
import kit.text.Secrets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets that only a case knows stay out of all files of its run. */
@Tag("long")
class SecretsOfCasesTest {
    private static final String KEY = "k3y-of-the-store";

    @TempDir
    private Path temp;

    @Test
    void theRunnerMasksWhatALostWorkerLeft() throws Exception {
        try (var repository = new SyntheticRepository().with("001_dies", "", """
            String line = "key " + c.options().secret("STORE_API_KEY");
            java.nio.file.Files.writeString(c.workspace().file("nodes/n1.log"), line);
            System.out.println(line);
            Runtime.getRuntime().halt(9);\
            """)) {
            String output = repository
                    .await(repository.start(Map.of("STORE_API_KEY", KEY)))
                    .output();
            assertThat(output, not(containsString(KEY)));
            Path run = repository.caseFolder("001_dies").getParent().toRealPath();
            assertThat(Files.readString(run.resolve("report.html")), containsString("key ***"));
            for (String file : Leftovers.below(run))
                assertThat(file, TextFile.of(run.resolve(file)), not(containsString(KEY)));
        }
    }

    /** Returns the content of a file after the end of the case that wrote it. */
    private String afterCase(String name, String content, String... secrets) throws Exception {
        var file = new AtomicReference<Path>();
        TestCase.run(temp, c -> {
            List.of(secrets).forEach(Secrets::keep);
            file.set(c.workspace().file(name));
            Files.createDirectories(file.get().getParent());
            Files.writeString(file.get(), content, ISO_8859_1);
            c.check("file.is-written", Files.exists(file.get()), is(true));
        });
        return Files.readString(file.get(), ISO_8859_1);
    }

    @Test
    void allOtherBytesOfAFileStay() throws Exception {
        assertThat(afterCase("round/stacks.txt", "\377\0\r\n" + KEY + "\r" + KEY, KEY), is("\377\0\r\n***\r***"));
        assertThat(afterCase("client.log", "redis://me:pw@host\n"), is("redis://me:***@host\n"));
        assertThat(afterCase("round/data/wal", KEY, KEY), is(KEY));
    }

    @Test
    void aHistoryStaysReadable() throws Exception {
        assertThat(
                afterCase("history.jsonl", "{\"error\":\"pin \\\"90817263\",\"time\":1908172635}", "90817263"),
                is("{\"error\":\"pin \\\"***\",\"time\":1908172635}"));
    }

    @Test
    void aSecretThatContainsAnotherIsMaskedWhole() {
        Secrets.keep(KEY);
        Secrets.keep(KEY + "-admin");
        assertThat(Secrets.mask(KEY + "-admin"), is("***"));
    }

    @Test
    void aLongLogLineIsMaskedBeforeItIsCut() throws Exception {
        Secrets.keep(KEY);
        Path log = Files.writeString(temp.resolve("n1.log"), "x".repeat(290) + KEY);
        try (var node = new Node("n1", List.of(), List.of("true"), Map.of(), log, null)) {
            assertThat(node.logTail(), containsString("x***"));
        }
    }
}
