package hunt.simulated.command;

import hunt.simulated.site.SavedRun;
import java.util.List;
import java.util.Optional;
import simulation.Outcome;
import simulation.kernel.Ending;
import simulation.threads.Preemption;
import simulation.threads.ThreadPlan;

/**
 * One simulated run of a program.
 *
 * @param outside the first thing beyond the sandbox that it tried to reach
 * @param details present on request, since they are costly
 */
record SeedRun(
        TestProgram program,
        ThreadPlan plan,
        Outcome outcome,
        TestOutput output,
        List<Preemption> holds,
        Optional<String> outside,
        Optional<Details> details) {
    private static final int KILLED_BY_SIGNAL = 128;

    /** The stories have a line for each of the first holds. */
    record Details(SavedRun saved, List<String> stories) {}

    /** The names of its failed tests, or else the way in which it failed. Empty if it passed or is undecided. */
    List<String> failures() {
        return wayOfFailure()
                .map(way -> Optional.of(output.failedTests())
                        .filter(tests -> !tests.isEmpty() && outcome.ending() == Ending.EXITED)
                        .orElse(List.of(way)))
                .orElse(List.of());
    }

    private Optional<String> wayOfFailure() {
        if (outcome.ending() == Ending.DEADLOCK) return Optional.of("deadlock");
        if (outcome.ending() == Ending.STOPPED) return Optional.of("time limit");
        if (outcome.ending() != Ending.EXITED) return Optional.empty();
        if (output.hasRaceReport()) return Optional.of("race report");
        int code = outcome.exitCode();
        if (code == 0) return Optional.empty();
        boolean isSignal = code > KILLED_BY_SIGNAL && code < KILLED_BY_SIGNAL + Integer.SIZE;
        return Optional.of(isSignal ? "crash by signal " + (code - KILLED_BY_SIGNAL) : "exit code " + code);
    }

    boolean hasPassed() {
        return outcome.ending() == Ending.EXITED && wayOfFailure().isEmpty();
    }

    /** The reason for which it has neither passed nor failed. */
    Optional<String> gap() {
        return hasPassed() || wayOfFailure().isPresent()
                ? Optional.empty()
                : Optional.of("seed " + plan.seed() + ": " + outcome.reason());
    }

    String describe(String failure) {
        return (output.excerpt(failure) + "\n" + outcome.reason()).strip();
    }
}
