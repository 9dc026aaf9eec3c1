package simulation;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static simulation.Programs.simulate;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kit.os.ProcessTable;
import kit.simulated.Simulator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import simulation.kernel.CallLog;
import simulation.kernel.Ending;
import simulation.kernel.Sys;
import simulation.kernel.Treatment;
import trace.Syscall;
import trace.SyscallRule;
import trace.TraceListener;

class SimulationTest {
    private static final int MAX_SEEDS = 200;

    @TempDir
    private Path folder;

    private static Simulation program(String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addFirst(Programs.compile("scheduling").toString());
        return Simulation.of(command);
    }

    private static Simulation shell(String script) {
        return Simulation.of(List.of("sh", "-c", script));
    }

    private static String reason(Simulation simulation, Ending expected) {
        Outcome outcome = simulate(simulation).outcome();
        assertThat(outcome.reason(), outcome.ending(), is(expected));
        assertThat(outcome.exitCode(), is(-1));
        return outcome.reason();
    }

    private static long seedOfRace(int exitCode) {
        return LongStream.range(0, MAX_SEEDS)
                .filter(seed -> program("race").seed(seed).run().exitCode() == exitCode)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRaceFailsForSomeSeedsAndThenEveryTime() {
        Outcome green = program("race").seed(seedOfRace(0)).run();
        Simulation red = program("race").seed(seedOfRace(1));
        List<Outcome> distinct = Stream.generate(red::run).limit(10).distinct().toList();
        assertThat(distinct, hasSize(1));
        assertThat(distinct.getFirst().exitCode(), is(1));
        assertThat(distinct.getFirst().hash(), is(not(green.hash())));
    }

    @Test
    void aBusyThreadStarvesNeitherTimersNorThreads() {
        assertThat(simulate(program("poll")).successfulOutput(), is("deposit\n"));
    }

    @Test
    void theOutcomeHasTheExitCodeAndTheVirtualTime() {
        String script = "sleep 7200 & sleep 3600; printf %0200000d 0; echo bad >/dev/stderr; kill $$";
        Programs.Run run = simulate(shell(script));
        assertThat(run.outcome().reason(), run.outcome().exitCode(), is(143));
        assertThat(run.outcome().virtualTime().toMinutes(), is(60L));
        assertThat(run.output(), is("0".repeat(200_000) + "bad\n"));
    }

    @Test
    void a32BitCallPassesOnlyIfItIsHarmless() {
        Outcome reading = simulate(program("read32")).outcome();
        assertThat(reading.reason(), reading.ending(), is(Ending.EXITED));
        assumeTrue(reading.exitCode() == 0, "needs a kernel with 32-bit calls");
        assertThat(reason(program("write32"), Ending.UNSUPPORTED), containsString("32-bit"));
    }

    @Test
    void lddWorksAlthoughItMayTryA32BitLoader() {
        assertThat(simulate(shell("ldd /bin/sh")).successfulOutput(), containsString("libc"));
    }

    @Test
    void theTableListsExactlyTheHandledCallsAsEmulated() {
        List<Sys> mislabelled = new ArrayList<>();
        Simulation simulation = shell("true")
                .install(kernel -> Stream.of(Sys.values())
                        .filter(call -> kernel.hasHandler(call) != (call.treatment() == Treatment.EMULATED))
                        .forEach(mislabelled::add));
        simulate(simulation).successfulOutput();
        assertThat(mislabelled, is(empty()));
    }

    @Test
    void preallocationSetsTheSize() {
        String script =
                "echo a >log; fallocate -o 5 -l 1000000 log; fallocate -n -l 2000000 log; wc -c <log; head -1 log";
        assertThat(simulate(shell(script)).successfulOutput(), is("1000005\na\n"));
    }

    @Test
    void aMissingProgramIsNamed() {
        assertThat(reason(Simulation.of(List.of("absent")), Ending.FAILED), startsWith("cannot start absent"));
        assertThat(reason(Simulation.of(List.of("/etc")), Ending.FAILED), containsString("EACCES"));
    }

    @Test
    void anUnsupportedCallIsNamed() {
        assertThat(reason(program("refused"), Ending.UNSUPPORTED), stringContainsInOrder("scheduling", "msgrcv"));
    }

    @Test
    void aDeadlockShowsEachThread() {
        assertThat(
                reason(program("deadlock"), Ending.DEADLOCK),
                stringContainsInOrder("for the futex at", "at deadlock", "for the futex at", "at take_lock"));
    }

    @Test
    void aFailingHandlerIsAFailureOfTheSimulator() {
        Simulation broken = shell("true")
                .install(kernel -> kernel.handle(Sys.EXIT_GROUP, _ -> {
                    throw new IllegalStateException("planted");
                }));
        assertThat(reason(broken, Ending.FAILED), containsString("planted"));
    }

    @Test
    void aKillFromOutsideIsNoResultOfTheCommand() {
        Simulation killed = shell("true")
                .install(kernel -> kernel.handle(
                        Sys.EXIT_GROUP,
                        call -> ProcessHandle.of(call.process().outerPid())
                                .orElseThrow()
                                .destroyForcibly()));
        assertThat(reason(killed, Ending.FAILED), containsString("killed from outside"));
    }

    @Test
    void cancellationEndsAllProcesses() {
        List<ProcessHandle> processes = new ArrayList<>();
        Simulation simulation =
                shell("sleep 100 & sleep 2; while :; do i=$((i+1)); done").spinLimit(Duration.ofDays(1));
        simulation.install(kernel -> kernel.clock().after(TimeUnit.SECONDS.toNanos(1), () -> {
            kernel.processes()
                    .forEach(it -> processes.add(ProcessHandle.of(it.outerPid()).orElseThrow()));
            simulation.cancel();
        }));
        reason(simulation, Ending.CANCELLED);
        assertThat(processes.stream().map(ProcessTable::isGone).toList(), contains(true, true, true));
    }

    @Test
    void aServiceKnowsTheNodeOfItsCaller() {
        String program = Programs.compile("scheduling").toString();
        String node = Simulator.NODE_VARIABLE + "=n1";
        var simulation = Simulation.of(List.of("env", node, "env", "-i", program, "ask", "echo say a b", "other x"))
                .install(kernel ->
                        kernel.serve("echo", (caller, verb, rest) -> caller.node() + "|" + verb + "|" + rest));
        assertThat(simulate(simulation).successfulOutput(), is("+n1|say|a b\n-there is no service other\n"));
    }

    @Test
    void theFirstDifferingCallIsNamed() {
        Path first = folder.resolve("first");
        Path second = folder.resolve("second");
        simulate(shell("exit 3").callLog(first));
        simulate(shell("exit 4").callLog(second));
        assertThat(CallLog.firstDifference(first, first), is(Optional.empty()));
        assertThat(
                CallLog.firstDifference(first, second).orElseThrow(),
                stringContainsInOrder("first run", "of sh", "exit_group(0x3", "second run", "exit_group(0x4"));
    }

    @Test
    void theHashCoversTheOutput() {
        assertThat(
                simulate(shell("echo a")).outcome().hash(),
                is(not(simulate(shell("echo b")).outcome().hash())));
    }

    @Test
    void aListenerDoesNotChangeTheRun() {
        List<Long> results = new ArrayList<>();
        var listener = new UmaskListener(call -> call.onReturn(result -> results.add(result.orElseThrow())));
        Simulation simulation = shell("umask 7 & wait");
        Outcome alone = simulate(simulation).outcome();
        assertThat(
                simulate(simulation.install(kernel -> kernel.listen(listener))).outcome(), is(alone));
        assertThat(results, hasItem(022L));
    }

    @Test
    void othersRunWhileAListenerHoldsAThread() {
        long release = TimeUnit.SECONDS.toNanos(2);
        Simulation simulation = shell("(umask 7; echo held) & sleep 1; echo free; sleep 2; wait")
                .install(kernel -> kernel.listen(
                        new UmaskListener(call -> call.thread().holdUntil(() -> kernel.now() > release))));
        assertThat(simulate(simulation).successfulOutput(), is("free\nheld\n"));
    }

    private record UmaskListener(Consumer<Syscall> action) implements TraceListener {
        @Override
        public List<SyscallRule> syscalls() {
            return List.of(SyscallRule.always(Sys.UMASK.number()));
        }

        @Override
        public void syscallEntered(Syscall call) {
            action.accept(call);
        }

        @Override
        public void denied(String reason) {}

        @Override
        public void failed(Throwable cause) {}
    }
}
