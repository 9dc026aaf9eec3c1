package hunt.simulated.command;

import hunt.simulated.site.SavedRun;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import simulation.Outcome;
import simulation.kernel.Ending;
import simulation.threads.Preemption;
import simulation.threads.ThreadPlan;

/**
 * One simulated run of a program.
 *
 * @param outsideCall the first address or daemon beyond the sandbox that it tried to reach
 * @param details present on request, since they are costly
 */
record SeedRun(
        TestProgram program,
        ThreadPlan plan,
        Outcome outcome,
        TestOutput output,
        List<Preemption> holds,
        Optional<String> outsideCall,
        Optional<Details> details) {
    private static final int KILLED_BY_SIGNAL = 128;

    /** The stories have a line for each of the first holds. */
    record Details(SavedRun saved, List<String> stories) {}

    /**
     * The names of its failed tests, and the way in which it failed unless they explain that. Empty if it passed or is
     * undecided.
     */
    List<String> failures() {
        Optional<String> way = wayOfFailure();
        if (way.isEmpty()) return List.of();
        List<String> tests = output.failedTests();
        if (!tests.isEmpty() && outcome.ending() == Ending.EXITED) return tests;
        return Stream.concat(tests.stream(), way.stream()).toList();
    }

    /** The first thing beyond the sandbox that it tried to reach or change. */
    Optional<String> outside() {
        return outsideCall.or(
                () -> output.refusedWrite().map(line -> "write access outside the project (" + line + ")"));
    }

    /** A pass under the plan of a run that has failed is no evidence either way. */
    SeedRun asRepetitionOf(SeedRun failed) {
        if (!hasPassed()) return this;
        String reason = "it failed with " + String.join(", ", failed.failures())
                + " beside a busy thread, but passed when that run was repeated";
        var undecided =
                new Outcome(Ending.CANCELLED, -1, reason, outcome.hash(), outcome.virtualTime(), outcome.calls());
        return new SeedRun(program, plan, undecided, output, holds, outsideCall, details);
    }

    private Optional<String> wayOfFailure() {
        if (outcome.ending() == Ending.DEADLOCK) return Optional.of("deadlock");
        if (outcome.ending() == Ending.STOPPED) return Optional.of("time limit");
        if (outcome.ending() != Ending.EXITED) return Optional.empty();
        if (output.hasRaceReport()) return Optional.of("race report");
        int code = outcome.exitCode();
        if (code == 0) return Optional.empty();
        if (output.hasTimedOut()) return Optional.of("time limit");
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
