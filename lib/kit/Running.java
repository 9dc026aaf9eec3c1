package kit;

import java.util.List;

/** A resource of a case with processes that {@code --keep-running} leaves up after the verdict. */
public interface Running {
    /** Where to find them, as lines for a person: address, pid, log and data. */
    List<String> whereabouts();

    /** Whether the case has closed it, so that a pause leaves it out. */
    default boolean hasEnded() { return false; }

    /** How servers ended that nobody told to, each with its last log lines; of {@code all}, also what the others logged last. */
    default List<String> lastWords(boolean all) { return List.of(); }
}
