package history.models;

import history.linear.Effect;
import history.linear.Model;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Sets. Adding answers whether the value was new, removing whether it was there, and reading all values. */
public final class StringSet implements Model<Set<String>, StringSet.Ask, Object> {

    /** Asked of the set of this name. */
    public sealed interface Ask extends Model.Ask {}

    public record Add(String object, String value) implements Ask {
        @Override
        public String toString() {
            return "add " + value;
        }
    }

    public record Remove(String object, String value) implements Ask {
        @Override
        public String toString() {
            return "remove " + value;
        }
    }

    public record Read(String object) implements Ask {
        @Override
        public String toString() {
            return "read";
        }
    }

    @Override
    public Set<String> initial() {
        return Set.of();
    }

    @Override
    public List<Effect<Set<String>, Object>> step(Set<String> now, Ask ask) {
        Set<String> next = new TreeSet<>(now);
        return switch (ask) {
            case Add add -> Effect.only(next.add(add.value()), next);
            case Remove remove -> Effect.only(next.remove(remove.value()), next);
            case Read _ -> Effect.only(now, now);
        };
    }

    @Override
    public Object normalize(Ask ask, Object answer) {
        return ask instanceof Read ? Values.set(answer) : Values.flag(answer);
    }

    /** A server that keeps nothing also calls every value new. */
    @Override
    public boolean observes(Ask ask, Object answer) {
        return !(ask instanceof Add && answer.equals(true));
    }
}
