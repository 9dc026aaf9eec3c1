package hunt.simulated.site;

import kit.Result;
import kit.simulated.Simulator;

/** The messages of the inner JVM to the outer one. Each is a verb of one control service. */
enum CaseEvent {
    STEP_BEGINS,
    /** Carries an {@link EndedStep}. */
    STEP_ENDED,
    NOTE,
    ANNOUNCEMENT,
    VIOLATION,
    SECRET,
    DEADLINE_PASSED,
    /** Carries the verdict and the checks, which makes them part of the trace. */
    ENDED,
    /** Carries the error that prevented a result. */
    BROKEN;

    static final String SERVICE = "case";

    record EndedStep(Result.StepResult step, int evaluations) {}

    void send(String text) {
        Simulator.ask(SERVICE + " " + name() + " " + text);
    }
}
