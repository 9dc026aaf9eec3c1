package history.linear;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * An object that clients share, as it would behave if they asked one after the other: a lock, a counter, a queue. That is all that
 * {@link Invocations#judge} needs to decide whether what they were told at the same time can be explained, too.
 *
 * @param <S> its state: a value with equals and hashCode that is never changed, such as a record; null is one, too
 * @param <A> what is asked, with equals and hashCode
 * @param <R> what is answered, likewise
 */
public interface Model<S, A, R> {

    /**
     * A model in one expression.
     *
     * @param part tells several objects apart, as {@link #part} does
     * @param first the state of each before any request; @param step as {@link #step}
     */
    static <S, A, R> Model<S, A, R> of(Function<A, Object> part, S first, BiFunction<S, A, List<Effect<S, R>>> step) {
        return new Model<>() {
            @Override
            public S initial() {
                return first;
            }

            @Override
            public List<Effect<S, R>> step(S state, A action) {
                return step.apply(state, action);
            }

            @Override
            public Object part(A action) {
                return part.apply(action);
            }
        };
    }

    /** An action that names the object which is asked. */
    interface Ask {
        String object();
    }

    /** Its state before anybody asked anything. */
    S initial();

    /** What it does when this is asked in this state; several effects where it is free to choose. It never does nothing at all: a refusal is an answer. */
    List<Effect<S, R>> step(S state, A action);

    /**
     * The states that it may be in after this answer; none where the answer would have been another. To be overridden only where the
     * object answers what no {@link #step} can foresee, such as a number that it draws.
     */
    default List<S> after(S state, A action, R answer) {
        return step(state, action).stream()
                .filter(e -> Answers.same(e.answer(), answer))
                .map(Effect::state)
                .toList();
    }

    /**
     * Converts a client's answer into the form that {@link #step} gives, such as null into the value for "absent".
     * An answer that stays null says only that the action was carried out, and is no observation.
     */
    default R normalize(A action, R answer) {
        return answer;
    }

    /** Whether this answer could expose a lost write. A PASS needs such answers. */
    default boolean observes(A action, R answer) {
        return true;
    }

    /** Which object is asked, where there are several, such as the name of a lock. Each is judged by itself, which is much quicker. */
    default Object part(A action) {
        return action instanceof Ask ask ? ask.object() : "the object";
    }

    /** The operation in an argument; {@code answer} is null where there is none, or where it tells nothing. */
    default String described(A action, R answer) {
        return answer == null ? action.toString() : action + " = " + answer;
    }

    /** The state in an argument, as in "then it was ...". */
    default String described(S state) {
        return String.valueOf(state);
    }
}
