package crash.state;

import disk.CrashKind;
import java.util.Optional;
import java.util.Set;

/** A program whose crash states are checked. Several threads call it. */
public interface Subject<P> {
    /** The crashes that it promises to survive with the settings of this plan. */
    Set<CrashKind> kinds(Plan plan);

    /** The workload with this number, counted from 0, or none if there are no more. */
    Optional<Plan> workload(int number);

    /** A workload that recovers from this state and may write more, or none if recoveries are not recorded. */
    default Optional<Plan> recovery(CrashState<P> from, long seed) {
        return Optional.empty();
    }

    /** Whether it reads the boot id, so that a kill and a power loss differ even where they leave the same files. */
    default boolean readsBootId() {
        return false;
    }

    /** Each thread of a search has one. */
    Worker<P> newWorker();
}
