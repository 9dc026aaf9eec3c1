package kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Function;

/** Calls whose checked exceptions no caller can mend: they go on unchecked. An interrupt is a {@link SetupError}. */
public final class Unchecked {
    @FunctionalInterface
    public interface Call<T> {
        T call() throws Exception;
    }

    @FunctionalInterface
    public interface Action {
        void run() throws Exception;

        private Void done() throws Exception {
            run();
            return null;
        }
    }

    @FunctionalInterface
    public interface Pause {
        void take() throws InterruptedException;
    }

    private Unchecked() {}

    /** Waits for what need not come about: an interrupt ends the wait, and the thread stays interrupted. */
    public static void await(Pause pause) {
        try {
            pause.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public static <T> T get(Call<T> call) {
        return orThrow(
                call, e -> e instanceof IOException io ? new UncheckedIOException(io) : new IllegalStateException(e));
    }

    public static void run(Action action) {
        get(action::done);
    }

    /** As {@link #get(Call)}. @param failed a sentence for the user before the reason, such as "cannot read FILE" */
    public static <T> T get(String failed, Call<T> call) {
        return orThrow(call, e -> new SetupError(failed + ": " + e.getMessage(), e));
    }

    /** As {@link #get(Call)}. @param instead replaces an I/O error or another checked exception */
    public static <T> T orThrow(Call<T> call, Function<Exception, RuntimeException> instead) {
        try {
            return call.call();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SetupError("interrupted", e);
        } catch (UncheckedIOException e) {
            throw instead.apply(e.getCause());
        } catch (Exception e) {
            throw e instanceof RuntimeException unchecked ? unchecked : instead.apply(e);
        }
    }

    /** As {@link #get(String, Call)}. */
    public static void run(String failed, Action action) {
        get(failed, action::done);
    }

    /** Returns the fallback if the call fails with an I/O error or another checked exception. */
    public static <T> T orElse(T fallback, Call<T> call) {
        try {
            return orThrow(call, e -> new UncheckedIOException(new IOException(e)));
        } catch (UncheckedIOException e) {
            return fallback;
        }
    }

    /** Returns the fallback if the call throws this unchecked exception, by which a library says no. */
    public static <T> T orElse(T fallback, Class<? extends RuntimeException> no, Call<T> call) {
        try {
            return get(call);
        } catch (RuntimeException e) {
            if (no.isInstance(e)) return fallback;
            throw e;
        }
    }

    /** Replaces this unchecked exception by one that says more. */
    public static <T> T reword(
            Class<? extends RuntimeException> no, Call<T> call, Function<RuntimeException, RuntimeException> instead) {
        try {
            return get(call);
        } catch (RuntimeException e) {
            throw no.isInstance(e) ? instead.apply(e) : e;
        }
    }

    /** Closes a connection that may be broken. Some client libraries report that by an unchecked exception. */
    public static void discard(AutoCloseable connection) {
        orElse(null, RuntimeException.class, ((Action) connection::close)::done);
    }

    /** For work that may be left undone: such a failure is ignored. */
    public static void quietly(Action action) {
        orElse(null, action::done);
    }
}
