package compile.incremental;

/** A mistake in the sources or their directives. The message is complete, and needs no stack trace. */
public final class BuildError extends RuntimeException {
    BuildError(String message) {
        super(message);
    }
}
