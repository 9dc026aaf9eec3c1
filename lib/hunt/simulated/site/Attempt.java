package hunt.simulated.site;

import java.util.Optional;
import kit.Result;

/**
 * One simulation of a case.
 *
 * @param saved empty if the simulation ended before the case did
 */
record Attempt(Result result, Optional<SavedRun> saved) {}
