package ferrium;

import common.raft.Status.Role;
import java.util.function.Supplier;

/** Which entries of the log seeded defects keep a node from applying (K2, K5, K9, K19). */
final class Slips {
    private static final int SOME = 5;
    private static final long REPLAY_NANOS = 3_000_000_000L;
    private final Defects defects;
    private final Supplier<Role> role;
    private final long started = System.nanoTime();
    private boolean restarted;
    private int seen;

    Slips(Defects defects, Supplier<Role> role) {
        this.defects = defects;
        this.role = role;
    }

    void restarted() { restarted = true; }

    boolean skips(Command command) {
        if (defects.none()) return false;
        boolean leads = role.get() == Role.LEADER;
        boolean delete = command instanceof Command.Delete;
        boolean some = !delete && ++seen % SOME == 0;
        boolean replay = restarted && System.nanoTime() - started < REPLAY_NANOS;
        if (defects.on(Defect.DELETE_ON_LEADER_ONLY) && delete && !leads) return true;
        if (defects.on(Defect.SETS_LOST_AT_RESTART) && some && replay) return true;
        if (defects.on(Defect.DELETES_LOST_AT_RESTART) && delete && replay) return true;
        if (defects.on(Defect.FOLLOWER_SKIPS_SETS) && some && !leads) return true;
        if (defects.on(Defect.RESTARTED_NODE_APPLIES_NOTHING) && restarted) return true;
        return defects.on(Defect.LEARNER_GETS_NO_DATA) && role.get() == Role.LEARNER;
    }
}
