package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import fault.Failpoint;
import fault.MissedFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import kit.Case;
import kit.Patience;
import kit.Result;
import kit.TestCase;
import kit.Unchecked;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import systems.service.ServiceNode;

@Tag("long")
class FailpointTest {
    private static final String C = "gcc -pthread -o server subject.c";
    private static final String JAVAC = "$JDK/javac -nowarn --release 8 -d classes Subject.java";
    private static final String JAVA = "$JDK/java -cp classes Subject";

    private final Path folder;
    private final Subjects subjects;

    FailpointTest(@TempDir Path folder) {
        this.folder = folder;
        subjects = new Subjects(folder);
    }

    private Result run(Verdict verdict, BiConsumer<Case, Probes> body) {
        Result result = TestCase.run(folder, List.of("--timeout", "200"), c -> body.accept(c, Probes.enable(c)));
        assertThat(result.reason() + result.checksWith(Verdict.FAIL), result.verdict(), is(verdict));
        return result;
    }

    private static int openCalls(ServiceNode node) {
        return Subjects.count(node, "before") - Subjects.count(node, "after");
    }

    @ParameterizedTest
    @CsvSource({
        C + " -g -no-pie, ./server, commit_entry, (subject.c:12)",
        C + " -DFORK -s -rdynamic, ./server, commit_entry, commit_entry",
        C + " -shared -fPIC; gcc -o loader loader.c, ./loader ./server, commit_entry, commit_entry",
        "g++ -g -pthread -o server subject.c, ./server, store::commit_entry, (subject.c:12)",
        "rustc -g -o server subject.rs, ./server, subject::commit_entry, (subject.rs:4)",
        "go build -buildmode=pie -o server subject.go, ./server, main.commitEntry, (subject.go:7)",
        "go build -ldflags=-linkmode=external -o server subject.go, ./server, main.commitEntry, (subject.go:7)",
        "go build -ldflags=-s -o server subject.go, ./server, main.commitEntry, (subject.go:7)",
        JAVAC + "," + JAVA + ", Subject.commitEntry, (Subject.java:3)"
    })
    void oneThreadIsHeldWhileTheOthersRun(String build, String command, String function, String place)
            throws IOException {
        subjects.build(build);
        run(Verdict.PASS, (c, _) -> {
            ServiceNode node = subjects.start(c, command);
            node.whenAt(function, () -> {
                Subjects.awaitMore(node, "beat");
                c.check("thread.is-held", openCalls(node), is(1));
            });
            Subjects.awaitMore(node, "after");
            node.killAt(function, Duration.ofMillis(20));
            c.check("kill.is-at-the-function", List.of(node.runs(), openCalls(node)), contains(false, 1));
            c.check("place.is-named", node.process().probe().orElseThrow().describe(function), endsWith(place));
        });
    }

    @ParameterizedTest
    @CsvSource({
        C + ", ./server, commit_entry, never_called",
        JAVAC + "," + JAVA + ", Subject.commitEntry, Subject$Unloaded.neverCalled"
    })
    void callsAreCountedFromARestartAndCovered(String build, String command, String function, String unused)
            throws IOException {
        subjects.build(build);
        run(Verdict.PASS, (c, probes) -> {
            ServiceNode node = subjects.start(c, command);
            var third = new Failpoint(node.process(), function, 3, Duration.ZERO, node::kill);
            node.kill();
            int earlier = Subjects.count(node, "after");
            try (var _ = third.in(c)) {
                node.launch();
                Patience.lastWhile(over -> !over, Duration.ofSeconds(60), third::isOver);
            }
            c.check("two-calls.pass", Subjects.count(node, "after") - earlier, is(2));
            FunctionCoverage.Part part = probes.coverage().packages().getFirst();
            c.check("coverage.has-the-call", part.reached(), hasItem(function));
            c.check("coverage.has-the-gap", part.unreached(), hasItem(unused));
        });
    }

    @Test
    void anInterruptedThreadSleepsWhileItIsHeldAndStaysInterrupted() throws IOException {
        subjects.build("$JDK/javac -nowarn --release 8 -d classes Interrupted.java");
        run(Verdict.PASS, (c, _) -> {
            ServiceNode node = subjects.start(c, "$JDK/java -cp classes Interrupted");
            node.delayAt("Interrupted.shutDown", Duration.ofMillis(100));
            Subjects.awaitMore(node, "after");
            c.check("thread.does-not-spin", Subjects.count(node, "spun"), is(0));
            c.check("interrupt.is-kept", Subjects.count(node, "lost the interrupt"), is(0));
        });
    }

    @Test
    void aRareFunctionIsLearnedFromItsActivityAndThenDrawn() throws IOException {
        subjects.build("gcc -o server rare.c");
        run(Verdict.PASS, (c, _) -> {
            ServiceNode node = subjects.start(c, "./server");
            c.closeAtEnd(new MissedFaults(c, _ -> {}));
            for (int i = 0; i < 3; i++) node.delayAt(NodeProbe.ANY, Duration.ZERO);
            c.check("first.learns", hitDuringCompaction(c, node, "compact"), is(Optional.empty()));
            c.check("second.hits", hitDuringCompaction(c, node, "compact"), is(Optional.of("compact")));
            c.check("activities.differ", hitDuringCompaction(c, node, "other"), is(Optional.empty()));
        });
    }

    private Optional<String> hitDuringCompaction(Case c, ServiceNode node, String activity) {
        var failpoint = new Failpoint(node.process(), NodeProbe.anyDuring(activity), 1, Duration.ZERO, () -> {});
        try (var _ = failpoint.in(c)) {
            Unchecked.run(() -> Files.createFile(folder.resolve("compact")));
            Subjects.awaitMore(node, "after");
        }
        return failpoint.hit();
    }

    @Test
    void aLongHoldEndsWhenItIsUndone() throws IOException {
        subjects.build(C);
        run(Verdict.PASS, (c, _) -> {
            ServiceNode node = subjects.start(c, "./server");
            var failpoint = new Failpoint(node.process(), "commit_entry", 1, Duration.ofHours(1), () -> {});
            try (var _ = failpoint.in(c)) {
                Patience.lastWhile(Optional::isEmpty, Duration.ofSeconds(60), failpoint::hit);
                c.check("thread.is-held", openCalls(node), is(1));
            }
            Subjects.awaitMore(node, "after");
        });
    }

    @Test
    void aStrippedProgramHasItsFunctionsByAddress() throws IOException {
        subjects.build(C + "; nm server > symbols; strip server");
        String symbol = Files.readAllLines(folder.resolve("symbols")).stream()
                .filter(line -> line.endsWith(" commit_entry"))
                .findFirst()
                .orElseThrow();
        run(Verdict.PASS, (c, _) -> {
            ServiceNode node = subjects.start(c, "./server");
            node.killAt(symbol.replaceFirst("0*(\\w+) .*", "server+0x$1"), Duration.ZERO);
            c.check("kill.is-at-the-function", openCalls(node), is(1));
        });
    }

    @Test
    void signalsPausesVariablesAndExitCodesAreUnchanged() throws IOException {
        subjects.build(C);
        run(Verdict.PASS, (c, _) -> {
            ServiceNode node =
                    subjects.start(c, List.of(folder.resolve("server").toString()));
            c.check("node.is-probed", Failpoint.unavailable(node.process()), is(Optional.empty()));
            c.check(
                    "start.is-unchanged",
                    Subjects.log(node).subList(0, 3),
                    contains("own trap", "own trap", "odd value"));
            try (var _ = node.pause()) {
                int calls = Subjects.count(node, "after");
                Unchecked.run(() -> Thread.sleep(100));
                c.check("pause.holds", Subjects.count(node, "after"), is(calls));
            }
            Subjects.awaitMore(node, "after");
            node.stop();
            c.check("exit-code.is-its-own", node.process().exitCode(), is(7));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "'', never_called, INCONCLUSIVE, did not reach never_called",
        "'', comit_entry, ERROR, the nearest are commit_entry",
        "-fsanitize=leak, commit_entry, SKIP, leak sanitizer"
    })
    void aFailpointThatCannotHitIsNoPass(String flags, String function, Verdict verdict, String reason)
            throws IOException {
        subjects.build(C + " " + flags);
        Result result = run(verdict, (c, _) -> {
            ServiceNode node = subjects.start(c, "./server");
            new Failpoint(node.process(), function, 1, Duration.ZERO, node::kill)
                    .in(c)
                    .undo();
            c.check("node.runs", node.runs(), is(true));
        });
        assertThat(result.reason(), containsString(reason));
    }
}
