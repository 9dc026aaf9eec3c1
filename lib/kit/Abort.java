package kit;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import kit.verdict.Ending;
import kit.verdict.HostLost;
import kit.verdict.KitComponent;
import kit.verdict.KitFailure;
import kit.verdict.MissingLibrary;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** The first failure of a case's own tools. What the case sees after it says nothing about the server. */
final class Abort {
    private final AtomicReference<State> first = new AtomicReference<>();
    private final Consumer<Ending> listener;
    private volatile boolean disabled;

    private record State(Ending ending, RuntimeException exception) {}

    /** The listener is called once, on the thread that noticed the failure. */
    Abort(Consumer<Ending> listener) {
        this.listener = listener;
    }

    /** Ctrl-C ends the disk and the proxies, too, which is no failure of theirs. */
    void disable() {
        disabled = true;
    }

    void byBrokenClient(String reason) {
        set(new Ending(Verdict.ERROR, reason, Ending.Cause.CLIENT_BROKEN), new SetupError("interrupted"));
    }

    /** Aborts if the exception, or one of its causes, is a failure of the case's own tools. */
    void ifCausedByTools(Throwable error) {
        MissingLibrary.messageFor(error).ifPresent(this::byBrokenClient);
        for (Throwable cause : ExceptionUtils.getThrowableList(error)) {
            if (cause instanceof KitFailure failure) set(new Ending(Verdict.ERROR, failure.getMessage()), failure);
            if (cause instanceof HostLost lost)
                set(new Ending(Verdict.INCONCLUSIVE, lost.getMessage(), Ending.Cause.HOST_LOST), lost);
        }
    }

    /** Aborts if one of the components has failed. */
    void ask(List<KitComponent> components) {
        if (disabled || happened()) return;
        try {
            components.forEach(KitComponent::requireWorking);
        } catch (KitFailure | HostLost e) {
            ifCausedByTools(e);
        }
    }

    private void set(Ending ending, RuntimeException exception) {
        if (!disabled && first.compareAndSet(null, new State(ending, exception))) listener.accept(ending);
    }

    boolean happened() {
        return first.get() != null;
    }

    Optional<Ending> ending() {
        return Optional.ofNullable(first.get()).map(State::ending);
    }

    /** With the causes. The case must have been aborted. */
    String stackTrace() {
        return ExceptionUtils.getStackTrace(first.get().exception()).strip();
    }

    void throwIfHappened() {
        if (happened()) throw first.get().exception();
    }
}
