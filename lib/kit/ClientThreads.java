package kit;

import java.util.ConcurrentModificationException;
import java.util.IllegalFormatException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kit.verdict.Blame;
import kit.verdict.MissingLibrary;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Carries failed assertions and programming errors from any thread of a case to its verdict. */
public final class ClientThreads {
    private static final InheritableThreadLocal<Consumer<Throwable>> OWNER = new InheritableThreadLocal<>();
    private static final ScopedValue<Boolean> WORKLOAD = ScopedValue.newInstance();
    private static final List<Class<? extends Throwable>> BUGS = List.of(
            Error.class,
            NullPointerException.class,
            ClassCastException.class,
            IndexOutOfBoundsException.class,
            ArithmeticException.class,
            ConcurrentModificationException.class,
            IllegalFormatException.class,
            UnsupportedOperationException.class,
            NegativeArraySizeException.class,
            ArrayStoreException.class,
            IllegalMonitorStateException.class);

    static {
        var previous = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            if (reportMissingLibrary(error) || reportUserError(error)) return;
            if (previous != null) previous.uncaughtException(thread, error);
            else System.err.print("Exception in thread " + thread + " " + ExceptionUtils.getStackTrace(error));
        });
    }

    private ClientThreads() {}

    /** Errors of this thread, and of all that it starts, go to the consumer. */
    static void ownedBy(Consumer<Throwable> owner) {
        OWNER.set(owner);
    }

    /** Wraps a background client. It expects failed requests, so an exception that ends it reaches the verdict. */
    public static Runnable workload(Runnable client) {
        return () -> ScopedValue.where(WORKLOAD, true).run(() -> {
            try {
                client.run();
            } catch (RuntimeException | Error e) {
                if (!Thread.currentThread().isInterrupted() && !report(e)) throw e;
            }
        });
    }

    /** Whether this thread is a background client. */
    public static boolean isWorkload() {
        return WORKLOAD.isBound();
    }

    /** Whether an exception is an assertion, a verdict or a programming error, as opposed to a failed request. */
    public static boolean isFatal(Throwable error) {
        if (error instanceof ExecutionException || error instanceof CompletionException)
            return isFatal(error.getCause());
        return Blame.isVerdict(error) || error instanceof UsageError || isBug(error);
    }

    /** Whether its type is that of a programming error. */
    public static boolean isBug(Throwable error) {
        return BUGS.stream().anyMatch(type -> type.isInstance(error));
    }

    /** For the request of a driver, where any exception may stand for a lost connection: only an assertion or a missing library counts. */
    public static void reportAssertion(Throwable error) {
        if (error instanceof AssertionError) reportUserError(error);
        else reportMissingLibrary(error);
    }

    /** Ends the case as ERROR if a missing client library caused this exception. Returns whether it did. */
    public static boolean reportMissingLibrary(Throwable error) {
        return MissingLibrary.messageFor(error).isPresent() && report(error);
    }

    /** Reports a fatal error that a case or driver raised itself; libraries raise such errors on lost connections. */
    private static boolean reportUserError(Throwable error) {
        return (Blame.isVerdict(error) || (isFatal(error) && isFromScript(error))) && report(error);
    }

    private static boolean isFromScript(Throwable error) {
        Stream<StackTraceElement> callers =
                Stream.of(error.getStackTrace()).filter(frame -> frame.getModuleName() == null);
        return error instanceof AssertionError
                ? callers.anyMatch(frame -> isInUnnamedPackage(frame) || isLoadedWithScript(frame))
                : callers.limit(1).anyMatch(ClientThreads::isInUnnamedPackage);
    }

    /** Cases are, and most drivers. */
    private static boolean isInUnnamedPackage(StackTraceElement frame) {
        return !frame.getClassName().contains(".");
    }

    /** The class loader of a driver and its libraries has no name, unlike that of the class path. */
    private static boolean isLoadedWithScript(StackTraceElement frame) {
        return frame.getClassLoaderName() == null;
    }

    /** Takes errors for the case of this thread, from threads that do not inherit it. */
    public static Optional<Consumer<Throwable>> owner() {
        return Optional.ofNullable(OWNER.get());
    }

    /** Hands an error to the case that started this thread. Returns false if there is none. */
    public static boolean report(Throwable error) {
        Consumer<Throwable> owner = OWNER.get();
        if (owner != null) owner.accept(error);
        return owner != null;
    }
}
