package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import kit.Case;
import kit.ChildProcess;
import kit.Result;
import kit.SetupError;
import kit.TestCase;
import kit.Verdict;
import kit.cleanup.Lifeline;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import trace.RawSyscall;

/** A traced program behaves as it does without a tracer. */
@Tag("long")
class TracerTest {
    private static final int CAPGET = 125;
    private static final int CAPSET = 126;
    private static final int PRCTL = 157;
    private static final int PR_CAPBSET_DROP = 24;
    private static final int CAP_SYS_PTRACE = 19;
    private static final int CAPABILITY_VERSION = 0x20080522;

    @TempDir
    private static Path built;

    @TempDir
    private Path folder;

    @BeforeAll
    static void build() throws IOException {
        new Subjects(built).build("""
            gcc -o waits waits.c
            gcc -pthread -o steps steps.c -ldl
            gcc -o short plugin.c
            gcc -o long -DLONG plugin.c
            gcc -shared -fPIC -o short.so plugin.c
            gcc -shared -fPIC -o long.so -DLONG plugin.c
            truncate -s 64K short long short.so long.so
            touch -r short long short.so long.so
            """);
    }

    /** As for an ordinary user, or for root in a container. It holds for this thread and whatever that starts. */
    private static void dropPtraceCapability() {
        try (var arena = Arena.ofConfined()) {
            MemorySegment header = arena.allocateFrom(ValueLayout.JAVA_INT, CAPABILITY_VERSION, 0);
            MemorySegment sets = arena.allocate(ValueLayout.JAVA_INT, 6);
            RawSyscall.call(PRCTL, PR_CAPBSET_DROP, CAP_SYS_PTRACE);
            RawSyscall.call(CAPGET, header.address(), sets.address());
            sets.set(ValueLayout.JAVA_INT, 0, sets.get(ValueLayout.JAVA_INT, 0) & ~(1 << CAP_SYS_PTRACE));
            assertThat(RawSyscall.call(CAPSET, header.address(), sets.address()), is(0L));
        }
    }

    private String output(Case c, Probes probes, String command) throws Exception {
        Path log = folder.resolve("log");
        var builder = ChildProcess.of("sh", "-c", "exec " + command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        NodeProbe probe = probes.forNode(Files.createDirectory(folder.resolve("probe")));
        // this also starts the reaper, which other tests share, while the capability is there
        Lifeline.get()
                .start(ChildProcess.of("cp", "-a", built + "/.", folder.toString()))
                .waitFor();
        var start = new FutureTask<>(() -> {
            dropPtraceCapability();
            return probe.start(builder, List.of());
        });
        Thread.ofPlatform().start(start);
        Process process = start.get();
        c.closeAtEnd(process::destroyForcibly);
        int code = process.waitFor();
        return code == 0 ? Files.readString(log).strip() : "exit code " + code;
    }

    private Result run(String command, String expected, String... functions) {
        return TestCase.run(folder.resolve("run"), c -> {
            var probes = new Probes(c);
            c.check("output.is-unchanged", output(c, probes, command), is(expected));
            c.check("calls.are-seen", probes.reached(), hasItems(functions));
        });
    }

    private static void assertPasses(Result result) {
        assertThat(result.reason() + result.checksWith(Verdict.FAIL), result.verdict(), is(Verdict.PASS));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        # SIGCHLD, SIGCONT, SIGURG and SIGWINCH are ignored by default, and SIGPIPE by the program
        epoll_wait,   17, timeout
        epoll_wait,   18, timeout
        epoll_pwait,  23, timeout
        sigtimedwait, 28, timeout
        recv,         13, timeout
        until-data,   17, data
        # a handler and a pause also interrupt an untraced program
        endless,      10, interrupted
        endless,      19, interrupted
        """)
    void anIgnoredSignalDoesNotInterruptAWait(String call, int signal, String outcome) {
        assertPasses(run("./waits " + call + " " + signal, outcome, "wait_in"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'cp -p short server' ./server 'cp -p long server' ./server",
                "'cp -p short.so plugin' load unload 'cp -p long.so plugin' load call",
                "'cp short.so plugin' load 'mv long.so plugin' load-other fork call",
                "'cp short.so plugin' unprotect load call",
                "'cp short.so plugin' end-first-thread load call",
                "'cp short.so plugin' forbid-tracing load call true",
                "'cp short.so plugin' load drop-root load-other call true"
            })
    void aProgramMayChangeItsCodeAndItsPrivileges(String steps) {
        assertPasses(run("./steps " + steps, "done", "answer", "finish"));
    }

    @Test
    void aStartThatTheTracerBreaksMayBeRepeatedWithoutIt() {
        assertPasses(TestCase.run(folder.resolve("run"), c -> {
            var probes = new Probes(c);
            SetupError error = assertThrows(
                    SetupError.class,
                    () -> probes.tryStart(() -> {
                        throw new SetupError(output(c, probes, "./steps forbid-tracing fork"));
                    }));
            c.check("cause.is-named", error.getMessage(), containsString("CAP_SYS_PTRACE"));
        }));
    }

    @Test
    void aTrapThatCannotBeRemovedIsAnErrorOfTheProbes() {
        Result result = run("./steps forbid-tracing fork", "done");
        assertThat(result.verdict(), is(Verdict.ERROR));
        assertThat(result.reason(), containsString("--no-probes"));
    }
}
