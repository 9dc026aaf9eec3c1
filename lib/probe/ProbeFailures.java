package probe;

import java.util.Optional;
import java.util.concurrent.Callable;
import kit.Case;
import kit.SetupError;
import kit.verdict.CaseStack;
import kit.verdict.KitFailure;

/** Makes an error of the tracer or the JVM agent a failure of Casebook, so that no server is blamed for it. */
final class ProbeFailures {
    private final Case c;
    private boolean onTrial;
    private Optional<KitFailure> duringTrial = Optional.empty();

    ProbeFailures(Case c) {
        this.c = c;
    }

    synchronized KitFailure report(Throwable cause) {
        var failure =
                new KitFailure("probes", cause + CaseStack.inKit(cause) + "; --no-probes turns them off in a hunt");
        failure.initCause(cause);
        if (!onTrial) c.kitFailed(failure);
        else if (duringTrial.isEmpty()) duringTrial = Optional.of(failure);
        return failure;
    }

    /** See {@link Probes#tryStart}. */
    <T> T tryStart(Callable<T> start) throws Exception {
        beginTrial();
        try {
            return start.call();
        } catch (SetupError e) {
            throw endTrial()
                    .map(failure -> new SetupError(failure.getMessage(), e))
                    .orElse(e);
        } finally {
            endTrial().ifPresent(c::kitFailed);
        }
    }

    private synchronized void beginTrial() {
        onTrial = true;
    }

    private synchronized Optional<KitFailure> endTrial() {
        Optional<KitFailure> failure = duringTrial;
        onTrial = false;
        duringTrial = Optional.empty();
        return failure;
    }
}
