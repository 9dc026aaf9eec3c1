package history.models;

import history.linear.Effect;
import history.linear.Model;
import java.util.List;

/**
 * Locks that one client holds at a time. Each action is answered whether it was done: a lock that somebody holds is not taken, not by the holder
 * either, and only the holder releases it. The state is the holder, null where it is free.
 */
public final class Lock implements Model<String, Lock.Ask, Boolean> {

    /** What is asked of the lock of this name, for this client. */
    public sealed interface Ask extends Model.Ask {
        String client();
    }

    public record Take(String object, String client) implements Ask {
        @Override
        public String toString() {
            return "take for " + client;
        }
    }

    public record Release(String object, String client) implements Ask {
        @Override
        public String toString() {
            return "release for " + client;
        }
    }

    @Override
    public String initial() {
        return null;
    }

    @Override
    public List<Effect<String, Boolean>> step(String holder, Ask ask) {
        return switch (ask) {
            case Take _ -> holder == null ? Effect.only(true, ask.client()) : Effect.only(false, holder);
            case Release _ -> ask.client().equals(holder) ? Effect.only(true, null) : Effect.only(false, holder);
        };
    }

    @Override
    public String described(String holder) {
        return holder == null ? "free" : "held by " + holder;
    }
}
