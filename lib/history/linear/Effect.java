package history.linear;

import java.util.List;

/** What an object does when it is asked: it answers, and is in a state afterwards, which may be the same as before. */
public record Effect<S, R>(R answer, S state) {

    /** For a {@link Model#step} that leaves no choice. */
    public static <S, R> List<Effect<S, R>> only(R answer, S state) {
        return List.of(new Effect<>(answer, state));
    }
}
