package history.models;

import history.linear.Effect;
import history.linear.Model;
import java.util.List;

/** Single values. A read answers the value, {@link #NOTHING} before the first write; all else, whether it was done. */
public final class Register implements Model<String, Register.Ask, Object> {
    public static final String NOTHING = "nothing";

    /** Asked of the register of this name. */
    public sealed interface Ask extends Model.Ask {}

    public record Read(String object) implements Ask {
        @Override
        public String toString() {
            return "read";
        }
    }

    public record Write(String object, String value) implements Ask {
        @Override
        public String toString() {
            return "write " + value;
        }
    }

    /** Writes only where the expected value is there. */
    public record Swap(String object, String expected, String value) implements Ask {
        @Override
        public String toString() {
            return "write " + value + " in place of " + expected;
        }
    }

    @Override
    public String initial() {
        return NOTHING;
    }

    @Override
    public List<Effect<String, Object>> step(String now, Ask ask) {
        return switch (ask) {
            case Read _ -> Effect.only(now, now);
            case Write write -> Effect.only(true, Values.text(write.value()));
            case Swap swap ->
                now.equals(Values.text(swap.expected()))
                        ? Effect.only(true, Values.text(swap.value()))
                        : Effect.only(false, now);
        };
    }

    /** A server may refuse any write, which then has no effect. */
    @Override
    public List<String> after(String now, Ask ask, Object answer) {
        boolean refused = ask instanceof Write && Boolean.FALSE.equals(answer);
        return refused ? List.of(now) : Model.super.after(now, ask, answer);
    }

    @Override
    public Object normalize(Ask ask, Object answer) {
        return ask instanceof Read ? Values.text(answer) : Values.flag(answer);
    }

    @Override
    public boolean observes(Ask ask, Object answer) {
        return !(ask instanceof Write);
    }
}
