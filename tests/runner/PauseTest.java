package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.stringContainsInOrder;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A case stops in a terminal, by {@code c.pause()} or at a failure, and resumes. */
@Tag("long")
class PauseTest {
    private static final String CTRL_C = "\u0003";
    private static final String CTRL_D = "\u0004";
    private static final String CLUSTER = """
        var cluster = systems.service.Service.of(c).nodes(1)
            .command(n -> n.java("systems.service.LockServer", n.address(), n.address()))
            .ready(n -> n.get("/").status() == 200).start();
        """;

    private SyntheticRepository repository;

    @BeforeEach
    void make() throws IOException {
        repository = new SyntheticRepository();
    }

    @AfterEach
    void delete() {
        repository.close();
    }

    @Test
    void aPauseBindsTheLiveClusterAndRestoresTheTerminal() throws Exception {
        repository.with("001_pauses", "", CLUSTER + "c.pause();\nc.check(\"it.goes-on\", 1, is(1));");
        try (var terminal = repository.aloneInTerminal("001_pauses")) {
            terminal.enter("c.check(\"node.serves\", node(1).get(\"/\").status(), is(200))")
                    .await("pass 001/node.serves")
                    .await("jshell> ")
                    .type(CTRL_D);
            assertThat(terminal.screen(), terminal.exitCode(), is(0));
            assertThat(
                    terminal.screen(),
                    stringContainsInOrder(
                            "Paused at 001_pauses.java:",
                            "  127.0.0.1:",
                            "    log  /",
                            "    curl ",
                            "Bound: c, cluster, node(id).",
                            "[001] PASS",
                            "\nisig icanon "));
        }
        assertThat(repository.left(), is(empty()));
    }

    @Test
    void earlierDeadlinesStandStillAndLaterOnesRun() throws Exception {
        repository.with(
                "001_pauses", "//TIMEOUT 4", "c.pause();\nThread.sleep(500);\nc.check(\"it.goes-on\", 1, is(1));");
        try (var terminal = repository.inTerminal("001")) {
            terminal.enter("Patience.lastWhile(_ -> true, Duration.ofSeconds(5), () -> \"waited\")")
                    .await("==> \"waited\"")
                    .enter("/exit");
            assertThat(terminal.screen(), terminal.exitCode(), is(0));
        }
    }

    @Test
    void onlyTheFirstUnknownFailurePausesAWorker() throws Exception {
        repository.known("001/it.is-known").with("001_fails", "", CLUSTER + """
            c.check("it.is-known", 1, is(2));
            c.check("it.is-first", 1, is(3));
            c.check("it.is-second", 1, is(4));
            """);
        try (var terminal = repository.inTerminal("001", "--pause-on-failure")) {
            terminal.await("Paused at the first failure:\nFAIL 001/it.is-first")
                    .enter("{ System.out.println(\"up: \" + node(1).runs()); Thread.sleep(900_000); }")
                    .await("up: true")
                    .type(CTRL_C)
                    .enter("/exit");
            assertThat(terminal.screen(), terminal.exitCode(), is(1));
            assertThat(terminal.screen(), containsString("then 001/it.is-second"));
        }
    }

    @Test
    void anExceptionInAStepPauses() throws Exception {
        repository.with("001_throws", "", CLUSTER + "c.step(\"s\", () -> java.util.List.of().getFirst());");
        try (var terminal = repository.aloneInTerminal("001_throws", "--pause-on-failure")) {
            terminal.await("NoSuchElementException").enter("node(1).runs()").await("==> true");
            terminal.enter("/exit");
            assertThat(terminal.screen(), terminal.exitCode(), is(3));
        }
    }

    @Test
    void withoutATerminalAPauseIsAnError() throws Exception {
        repository.with("001_pauses", "", """
            c.check("it.holds", 1, is(1));
            try { c.pause(); } catch (RuntimeException e) { c.note("swallowed"); }
            """);
        var ended = repository.run("001");
        assertThat(ended.output(), ended.exitCode(), is(3));
        assertThat(
                ended.reasons().get("001_pauses"),
                matchesPattern("c.pause\\(\\) at 001_pauses.java:.* needs a terminal.*"));
        assertThat(repository.await(repository.startAlone("001_pauses")).exitCode(), is(3));
        ended = repository.run("001", "--pause-on-failure");
        assertThat(ended.output(), is("--pause-on-failure needs a terminal for both input and output\n"));
        assertThat(ended.exitCode(), is(2));
    }
}
