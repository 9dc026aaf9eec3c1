package history.models;

import history.linear.Effect;
import history.linear.Model;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Maps that clients read as a whole. Putting and removing answer the value that was there, {@link Register#NOTHING} for
 * none. Keys that are never read together are judged much quicker as a {@link Register} each.
 */
public final class StringMap implements Model<Map<String, String>, StringMap.Ask, Object> {

    /** Asked of the map of this name. */
    public sealed interface Ask extends Model.Ask {}

    public record Put(String object, String key, String value) implements Ask {
        @Override
        public String toString() {
            return "put " + key + "=" + value;
        }
    }

    public record Remove(String object, String key) implements Ask {
        @Override
        public String toString() {
            return "remove " + key;
        }
    }

    public record Read(String object) implements Ask {
        @Override
        public String toString() {
            return "read";
        }
    }

    @Override
    public Map<String, String> initial() {
        return Map.of();
    }

    @Override
    public List<Effect<Map<String, String>, Object>> step(Map<String, String> now, Ask ask) {
        Map<String, String> next = new TreeMap<>(now);
        return switch (ask) {
            case Put put -> Effect.only(orNothing(next.put(put.key(), put.value())), next);
            case Remove remove -> Effect.only(orNothing(next.remove(remove.key())), next);
            case Read _ -> Effect.only(now, now);
        };
    }

    private static Object orNothing(String value) {
        return value == null ? Register.NOTHING : value;
    }

    /** Null for a put or a removal stays null: the server may not report the previous value. */
    @Override
    public Object normalize(Ask ask, Object answer) {
        if (ask instanceof Read) return Values.map(answer);
        return answer == null ? null : Values.text(answer);
    }

    /** A server that keeps nothing also calls every key new. */
    @Override
    public boolean observes(Ask ask, Object answer) {
        return !(ask instanceof Put && answer.equals(Register.NOTHING));
    }
}
