package history.models;

import history.linear.Effect;
import history.linear.Model;
import java.util.List;

/** Counters that begin at 0. Each action answers the number that is there afterwards; one that adds 0 only reads. */
public final class Counter implements Model<Long, Counter.Add, Long> {

    public record Add(String object, long number) implements Model.Ask {
        @Override
        public String toString() {
            return number == 0 ? "read" : "add " + number;
        }
    }

    @Override
    public Long initial() {
        return 0L;
    }

    @Override
    public List<Effect<Long, Long>> step(Long now, Add add) {
        return Effect.only(now + add.number(), now + add.number());
    }

    /** A counter that a read does not find is at 0. */
    @Override
    public Long normalize(Add add, Long answer) {
        return answer == null && add.number() == 0 ? Long.valueOf(0) : answer;
    }
}
