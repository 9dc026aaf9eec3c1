package crash.state;

import crash.record.Recording;
import java.util.List;
import java.util.Optional;

/**
 * A recorded workload.
 *
 * @param <P> the subject's own record of the promises at each position
 * @param plan with all settings that the run chose
 * @param origin the crash from which it recovered
 * @param violations those of the run itself, which then ended early
 */
public record Run<P>(
        Plan plan, Optional<CrashState<P>> origin, Recording recording, P promises, List<Violation> violations) {
    /** The number of power losses before it. */
    public int reboots() {
        return origin.map(CrashState::reboots).orElse(0);
    }
}
