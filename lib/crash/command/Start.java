package crash.command;

import crash.command.Sandbox.Role;
import crash.record.ConfinedStart;
import crash.record.Recorder;
import crash.record.RecordingFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import kit.Inconclusive;
import kit.Patience;
import kit.Unchecked;
import trace.TraceListener;
import trace.TracedProcess;

/**
 * One run of a command, recovery or check, until all its processes have ended.
 *
 * @param outputLimit throws if the program has printed too much
 */
record Start(Role role, Recorder recorder, ConfinedStart confined, Consumer<Role> outputLimit) {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration BACKGROUND_LIMIT = Duration.ofSeconds(10);

    /** Returns the exit code, or none after the time limit. */
    OptionalInt run(ProcessBuilder builder, Duration limit, List<TraceListener> observers) {
        var background = new BackgroundWork();
        List<TraceListener> listeners = new ArrayList<>(List.of(confined, recorder.newListener(), background));
        listeners.addAll(observers);
        try {
            Process process =
                    Unchecked.get("cannot start the " + role.noun(), () -> TracedProcess.start(builder, listeners));
            var patience = Patience.of(limit);
            boolean ended;
            do {
                ended = Unchecked.get(() -> process.waitFor(POLL));
                requireSound();
            } while (!ended && !patience.isOver());
            if (ended && process.exitValue() == 0 && role != Role.CHECK) await(background);
            return ended ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
        } finally {
            recorder.killProcesses();
        }
    }

    private void await(BackgroundWork background) {
        Optional<String> busy = Patience.lastWhile(Optional::isPresent, BACKGROUND_LIMIT, () -> {
            Optional<String> process = background.busyProcess();
            requireSound();
            return process;
        });
        if (busy.isPresent())
            throw new Inconclusive(
                    "the " + role.noun() + " left the process " + busy.get() + " at work, and it was killed" + " after "
                            + BACKGROUND_LIMIT.toSeconds() + " s; wait for it, or stop it, within the " + role.noun());
    }

    private void requireSound() {
        confined.requireObeyed();
        RecordingFailure failure = recorder.failure().getNow(null);
        if (failure != null) throw failure;
        outputLimit.accept(role);
    }
}
