package history.models;

import history.linear.Effect;
import history.linear.Model;
import java.util.List;
import java.util.stream.Stream;

/** Queues, first in, first out. A take answers the value that it took out, or {@link #EMPTY}; a put answers what it put in. */
public final class Queue implements Model<List<String>, Queue.Ask, String> {
    public static final String EMPTY = "empty";

    /** What is asked of the queue of this name. */
    public sealed interface Ask extends Model.Ask {}

    public record Put(String object, String value) implements Ask {
        @Override
        public String toString() {
            return "put " + value;
        }
    }

    public record Take(String object) implements Ask {
        @Override
        public String toString() {
            return "take";
        }
    }

    @Override
    public List<String> initial() {
        return List.of();
    }

    @Override
    public List<Effect<List<String>, String>> step(List<String> now, Ask ask) {
        return switch (ask) {
            case Put put ->
                Effect.only(
                        put.value(),
                        Stream.concat(now.stream(), Stream.of(put.value())).toList());
            case Take _ ->
                now.isEmpty()
                        ? Effect.only(EMPTY, now)
                        : Effect.only(now.getFirst(), List.copyOf(now.subList(1, now.size())));
        };
    }

    @Override
    public String normalize(Ask ask, String answer) {
        return answer == null && ask instanceof Take ? EMPTY : answer;
    }

    @Override
    public boolean observes(Ask ask, String answer) {
        return ask instanceof Take;
    }
}
