package history.models;

import history.linear.Effect;
import history.linear.Model;
import java.util.List;
import java.util.stream.Stream;

/** Lists to which clients append, and which they read as a whole: a log, a feed. Each action answers the list as it is afterwards. */
public final class AppendList implements Model<List<String>, AppendList.Ask, List<String>> {

    /** What is asked of the list of this name. */
    public sealed interface Ask extends Model.Ask {}

    public record Append(String object, String value) implements Ask {
        @Override
        public String toString() {
            return "append " + value;
        }
    }

    public record Read(String object) implements Ask {
        @Override
        public String toString() {
            return "read";
        }
    }

    @Override
    public List<String> initial() {
        return List.of();
    }

    @Override
    public List<Effect<List<String>, List<String>>> step(List<String> now, Ask ask) {
        List<String> next = ask instanceof Append a
                ? Stream.concat(now.stream(), Stream.of(a.value())).toList()
                : now;
        return Effect.only(next, next);
    }

    @Override
    public List<String> normalize(Ask ask, List<String> answer) {
        return answer == null && ask instanceof Read ? List.of() : answer;
    }
}
