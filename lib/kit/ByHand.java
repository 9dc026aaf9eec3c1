package kit;

import java.util.List;
import java.util.function.Function;

/** A cluster that a person tries line by line, under {@code --shell}. */
public interface ByHand {
    /** Starts the servers; the case closes them at its end. Returns what the person should know of them. */
    String start(Case c);

    /** Imports and declarations in Java that bind what {@link #start} made; {@code c} is bound already. */
    String script();

    /** @param starter as {@link #start} */
    record Of(Function<Case, String> starter, String script) implements ByHand {
        @Override
        public String start(Case c) {
            return starter.apply(c);
        }
    }

    /** A text for {@link #start}. @param where the servers are; @param bound the names that the script declares */
    static String greeting(List<String> where, String bound) {
        return String.join("\n", where) + "\nBound: c, " + bound
                + ". Lines of a case work here. /exit or Ctrl-D ends the servers.";
    }
}
