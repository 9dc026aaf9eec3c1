package probe;

import java.util.Map;
import java.util.Optional;

/** The functions of one program, library or jar. Overloads share a name, and a name has no white space. */
interface FunctionTable {
    /** The names of the server's own functions, each with its package. It may be slow at first. */
    Map<String, String> ownFunctions();

    boolean has(String function);

    /** As {@link #has}, but quick, since it need not know code that was never loaded. */
    default boolean hasLoaded(String function) {
        return has(function);
    }

    /** Whether the server's makers are known to have written it, and not those of a library. */
    default boolean isOfProject(String function) {
        return false;
    }

    /** The place as {@code file:line}, where the table has it. */
    Optional<String> source(String function);
}
