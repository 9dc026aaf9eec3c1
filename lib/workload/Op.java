package workload;

import history.linear.Outcome;

/**
 * An operation. Write it as a record: its components are its arguments in the history file.
 *
 * @param <C> the connection that carries it
 * @param <R> its result, which the history keeps; a small, immutable value that Jackson can write
 */
public interface Op<C, R> {
    /**
     * Sends it once. {@link driver.NotTaken} and {@link driver.Refused} say that it certainly had no effect. Any other exception
     * leaves its outcome unknown, and closes the connection.
     */
    R send(C connection) throws Exception;

    /** Whether it asks for a change. A hunt takes the success of such an operation as proof that the server works. */
    boolean writes();

    /** The name in summaries and histories: {@code local-get} for a record {@code LocalGet}. */
    default String operation() {
        return OpNames.of(getClass());
    }

    /** The arguments in the history file. */
    default Object arguments() {
        return this;
    }

    /** The outcome, for a client that returns its failures, as that of an aborted transaction. */
    default Outcome outcomeOf(R result) {
        return Outcome.OK;
    }

    /** An operation that changes nothing. */
    interface Read<C, R> extends Op<C, R> {
        @Override
        default boolean writes() {
            return false;
        }
    }

    /** An operation that asks for a change. */
    interface Write<C, R> extends Op<C, R> {
        @Override
        default boolean writes() {
            return true;
        }
    }
}
