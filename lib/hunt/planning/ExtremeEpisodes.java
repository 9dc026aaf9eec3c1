package hunt.planning;

import fault.kinds.Trait;
import hunt.steps.Role;
import java.util.List;
import search.Dice;

/** The episodes that take one quantity to its end: no request, many clients, many repeats, or no node left. */
record ExtremeEpisodes(StepWriter out, Dice dice) {
    static final int MANY_CLIENTS = 32;
    static final int MANY_REPEATS = 16;

    private static final List<Integer> CLIENTS = List.of(MANY_CLIENTS, 2 * MANY_CLIENTS, 4 * MANY_CLIENTS);
    /** For a server whose driver draws no threshold. */
    private static final List<Integer> USUAL_THRESHOLDS = List.of(32, 64, 100);

    /** A later write often syncs what the one before it has left unsynced, so none follows. */
    void powerLossAfterLastWrite() {
        out.add("await write", "idle");
        out.add("wait " + out.failoverMs / 10); // writes that are in flight end
        out.faultNow(out.mainFault(), Role.ALL);
    }

    /** Nodes stop one after the other, and so have logs of different lengths. They return singly, in any order. */
    void nodesReturnInTurn() {
        for (int i = 1; i < out.scene.size(); i++) {
            out.add("await write");
            out.faultNow(out.mainFault(), Role.FOLLOWER);
        }
        out.briefPause(); // the leader gains entries that no other node has
        out.faultNow(out.mainFault(), Role.LEADER);
        for (int i = 1; i < out.scene.size(); i++) {
            out.add("recover " + (i == 1 && dice.chance(33) ? Role.FOLLOWER : dice.chance(50) ? "oldest" : "newest"));
            if (2 * i > out.scene.size() && dice.chance(70)) out.add("await write");
            else out.pause(30, 200);
        }
    }

    /** Some terms begin and end without any entry of a client, and maybe without any entry at all. */
    void termsWithoutRequests() {
        out.add("await write", "silence");
        out.times(2, 4, () -> {
            out.pause(10, 60);
            out.faultNow(dice.oneOf(out.kinds.faults()), Role.LEADER);
            out.add("await leader", "recover");
        });
        if (out.scene.has(Trait.ENDS_PROCESS_AT_ONCE) && dice.chance(50)) {
            out.pause(10, 100);
            out.faultNow(dice.oneOf(out.scene.faults(Trait.ENDS_PROCESS_AT_ONCE)), Role.ALL);
        }
    }

    /** More writes than a threshold pile up: in the leader's queue, in its uncommitted log, or for an absent node. */
    void backlog() {
        List<Integer> drawn = out.scene.thresholds();
        int threshold = dice.oneOf(drawn.isEmpty() ? USUAL_THRESHOLDS : drawn);
        int writes = Math.max(MANY_CLIENTS, threshold + dice.between(1, threshold));
        String step = "await %d writes from %d clients".formatted(writes, Math.min(writes, dice.oneOf(CLIENTS)));
        out.add("await write");
        if (!out.scene.failsOver()) {
            out.add(step);
            out.faultNow(out.mainFault(), Role.ALL);
            return;
        }
        boolean isolatesLeader = !out.mainFaultIs(Trait.RESTARTS) && dice.chance(40);
        out.faultNow(out.mainFault(), isolatesLeader ? Role.LEADER : dice.chance(60) ? Role.FOLLOWER : Role.FOLLOWERS);
        out.add(step, "recover");
        if (dice.chance(40)) out.add(step);
        out.add("await catch-up");
    }

    /** Each return may leak a slot or a permit, which shows only once the node no longer catches up. */
    void oneNodeWorn() {
        out.add("await catch-up");
        out.faultNow(out.mainFault(), Role.FOLLOWER);
        out.times(MANY_REPEATS, 2 * MANY_REPEATS, () -> {
            out.awaitWrites(2, 10);
            out.add("recover");
            out.pause(10, 60);
            out.faultNow(out.mainFault(), Role.SAME);
        });
        out.add("recover", "await catch-up");
    }
}
