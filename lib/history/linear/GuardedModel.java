package history.linear;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.Processors;
import kit.SetupError;
import kit.Unchecked;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Validate;

/** Turns a crash or a hang of a user's model into an error. The checker alone would call the history undecided. */
public final class GuardedModel<S, A, R> implements Model<S, A, R> {
    private static final Duration POLL = Duration.ofMillis(100);

    private final String name;
    private final Model<S, A, R> model;
    private final Duration longestStep;
    private volatile Pending pending;
    private volatile SetupError failure;
    private volatile Judgement judgement;

    private record Pending(Object subject, long sinceNanos) {}

    public GuardedModel(String check, Model<S, A, R> model, Duration longestStep) {
        this.model = model;
        this.longestStep = longestStep;
        name = StringUtils.normalizeSpace("the model " + model.getClass().getSimpleName() + " of " + check);
    }

    /** Searches on another thread, since an endless loop cannot be interrupted. */
    public Judgement judge(List<Invocation<A, R>> invocations) {
        Thread search = Thread.ofPlatform()
                .daemon()
                .name("model-check")
                .start(() -> judgement = Invocations.judge(this, invocations, Budget.standard()));
        try {
            while (!Unchecked.get(() -> search.join(POLL))) requireProgress(search);
        } finally {
            search.interrupt();
        }
        if (failure != null) throw failure;
        return judgement;
    }

    private void requireProgress(Thread search) {
        Pending call = pending;
        Duration limit = Processors.stretched(longestStep);
        if (call != null && System.nanoTime() - call.sinceNanos > limit.toNanos())
            throw new SetupError(name + " did not return within " + limit.toSeconds() + " s for " + call.subject
                    + place(search.getStackTrace()));
    }

    private static String place(StackTraceElement[] stack) {
        return Stream.of(stack)
                .filter(frame -> frame.getModuleName() == null)
                .findFirst()
                .map(frame -> " at " + frame)
                .orElse("");
    }

    private <T> T call(Object subject, Supplier<T> method) {
        if (failure != null) throw failure;
        if (Thread.currentThread().isInterrupted()) throw new CancellationException();
        pending = new Pending(subject, System.nanoTime());
        try {
            return method.get();
        } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError e) {
            failure = new SetupError(name + " crashed on " + subject + ": " + e + place(e.getStackTrace()));
            throw failure;
        } finally {
            pending = null;
        }
    }

    @Override
    public S initial() {
        return call("the initial state", model::initial);
    }

    @Override
    public List<Effect<S, R>> step(S state, A action) {
        return call(action, () -> Validate.notEmpty(model.step(state, action), "step() returned no effect"));
    }

    @Override
    public List<S> after(S state, A action, R answer) {
        return call(action, () -> Objects.requireNonNull(model.after(state, action, answer), "after() returned null"));
    }

    @Override
    public R normalize(A action, R answer) {
        return call(action, () -> model.normalize(action, answer));
    }

    @Override
    public boolean observes(A action, R answer) {
        return call(action, () -> model.observes(action, answer));
    }

    @Override
    public Object part(A action) {
        return call(action, () -> model.part(action));
    }

    @Override
    public String described(A action, R answer) {
        return call(action, () -> model.described(action, answer));
    }

    @Override
    public String described(S state) {
        return call(state, () -> model.described(state));
    }
}
