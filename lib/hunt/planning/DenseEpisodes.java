package hunt.planning;

import fault.kinds.Trait;
import hunt.ActionNames;
import hunt.steps.FaultTraits;
import hunt.steps.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kit.simulated.NodeEvent;
import search.Dice;

/** The episodes that need the rate or the precision of a simulation: many short faults, with few waits. */
record DenseEpisodes(StepWriter out, Dice dice) {
    private static final List<Integer> OVERLAPS = List.of(1, 1, 2, 2, 3);
    private static final int ROLES_PER_STORM = 3;
    private static final int FURTHER_KINDS_PER_STORM = 2;
    private static final List<NodeEvent> STEPS_OF_A_WRITE =
            List.of(NodeEvent.WRITE, NodeEvent.BEFORE_SYNC, NodeEvent.BEFORE_SYNC, NodeEvent.SEND);
    private static final List<NodeEvent> STEPS_OF_AN_INSTALL = List.of(
            NodeEvent.WRITE,
            NodeEvent.WRITE,
            NodeEvent.BEFORE_SYNC,
            NodeEvent.SYNC,
            NodeEvent.BEFORE_RENAME,
            NodeEvent.RENAME);

    /** Any faults and actions in any order, for the bugs that no other episode describes. */
    void storm() {
        List<String> names = stormKinds();
        List<Role> roles = Stream.generate(() -> dice.oneOf(StepWriter.ANY_ROLE))
                .limit(ROLES_PER_STORM)
                .toList();
        int overlap = dice.oneOf(OVERLAPS);
        // faults that end before any timeout test retries and reconnects, and cost no election
        boolean hasty = dice.chance(50);
        int active = 0;
        for (int i = dice.between(5, hasty ? 20 : 10); i > 0; i--) {
            String name = dice.oneOf(names);
            out.fault(name, dice.oneOf(roles));
            if (FaultTraits.named(Trait.MOMENTARY.or(Trait.IN_BACKGROUND).negate())
                    .test(name)) active++;
            if (active > overlap) {
                out.add("recover oldest");
                active--;
            }
            if (hasty) out.briefPause();
            else nextMoment();
            if (active == overlap && dice.chance(60)) {
                out.add(dice.chance(75) ? "recover oldest" : "recover newest");
                active--;
                out.briefPause();
            }
        }
    }

    private List<String> stormKinds() {
        List<String> quick = out.scene.names().stream()
                .filter(name -> !ActionNames.changesMembers(name) && !name.equals(Scene.SKIP_TIME))
                .toList();
        List<String> names = new ArrayList<>(out.kinds.faults());
        for (int i = 0; i < FURTHER_KINDS_PER_STORM; i++) names.add(dice.oneOf(quick));
        return names;
    }

    private void nextMoment() {
        if (dice.chance(35)) out.add("await write");
        else if (dice.chance(40) && out.scene.failsOver()) out.add("await leader");
        else if (dice.chance(50)) out.briefPause();
        else out.pause(40, 200);
    }

    /** Each deposed leader learns of its successor while requests and replies of its own term are queued. */
    void leadersInTurn() {
        out.times(3, 6, () -> {
            out.fault(dice.oneOf(out.kinds.faults()), Role.LEADER);
            out.add(dice.chance(50) ? "await leader" : "await write");
            if (out.scene.names().contains(Scene.HOLD) && dice.chance(60)) returnInOneDirection();
            out.add("recover");
            if (dice.chance(60)) out.add("await write");
            out.briefPause();
        });
    }

    /** The deposed leader hears its peers before they hear it, or the other way round. */
    private void returnInOneDirection() {
        String ends = dice.chance(50) ? Role.SAME + " " + Role.ALL : Role.ALL + " " + Role.SAME;
        out.add(Scene.HOLD + " " + ends + " all", "recover oldest");
        out.pause(5, 50);
    }

    /** Each leader gets only a few messages out, so that entries of old terms are on some nodes, and uncommitted. */
    void shortTerms() {
        Role side = dice.chance(70) ? Role.LEADER : Role.MINORITY;
        out.fault(out.mainFault(), side);
        out.times(3, 7, () -> {
            if (side == Role.LEADER && dice.chance(50)) {
                awaitCandidate();
                out.faultNow(dice.oneOf(out.kinds.faults()), Role.SAME);
            } else {
                out.add(dice.chance(75) ? "await leader" : "await write");
                out.fault(dice.oneOf(out.kinds.faults()), side);
            }
            out.add("recover oldest");
        });
        out.add("await write");
    }

    /** A status comes too late for the first messages of a term, but terms, votes and entries are synced. */
    private void awaitCandidate() {
        out.aims().awaitEvent(dice.chance(50) ? NodeEvent.ROLE : NodeEvent.SYNC, Role.FOLLOWERS, 2);
        out.aims().awaitEvent(dice.chance(50) ? NodeEvent.BEFORE_SEND : NodeEvent.RECEIVE, Role.SAME, 8);
    }

    /** Two candidates do not hear each other, and the node between them restarts just after its vote. */
    void rivalCandidates() {
        out.times(1, 3, () -> {
            out.add("await write", "idle"); // with equal logs, any node may get any vote
            out.pause(10, 30);
            out.add(Scene.BRIDGE + " " + Role.LAGGING + " " + Role.FOLLOWER);
            out.faultNow(out.mainFault(), Role.LEADER);
            // the others time out first, so that it comes back as a voter
            out.add("wait " + out.failoverMs * dice.between(20, 70) / 100, "recover " + Role.SAME);
            out.add("wait " + out.failoverMs / 8); // a start has syncs of its own
            out.aims().awaitEvent(NodeEvent.SYNC, Role.SAME, 1);
            out.aims().awaitEvent(NodeEvent.SEND, Role.SAME, 1);
            out.add(Scene.BRIDGE + " " + Role.SAME + " " + Role.PEER);
            out.faultNow(out.mainFault(), Role.SAME);
            out.add("recover " + Role.SAME, "await write");
            if (dice.chance(50)) out.add("recover newest", "await write");
            out.add("recover");
        });
    }

    /** A follower of the smallest quorum crashes in the middle of a write, and comes back without the leader. */
    void bareQuorum() {
        String silencer = dice.oneOf(out.scene.faults(Trait.SILENCES_NODE));
        out.times(1, 2, () -> {
            for (int away = 0; away < (out.scene.size() - 1) / 2; away++) out.faultNow(silencer, Role.FOLLOWER);
            out.add("await write");
            out.aims().awaitEvent(dice.oneOf(STEPS_OF_A_WRITE), Role.FOLLOWER, 3);
            out.faultNow(out.mainFault(), Role.SAME);
            out.add("wait " + out.failoverMs / 10); // the leader may still answer its client
            out.faultNow(silencer, Role.LEADER);
            out.add("recover " + Role.FOLLOWERS, "await write");
            out.add("recover");
            out.add("await write");
        });
    }

    /** Requests or replies arrive some terms late, when their sender or their receiver may lead again. */
    void lateMessages() {
        int held = dice.between(1, 3);
        for (int i = 0; i < held; i++) {
            out.fault(Scene.HOLD, dice.chance(50) ? Role.LEADER : Role.FOLLOWER);
            out.add("wait " + out.failoverMs / 8);
        }
        out.times(1, 3, () -> {
            out.fault(out.mainFault(), Role.LEADER);
            // a vote may be late, too
            if (dice.chance(30)) out.add(Scene.HOLD + " " + Role.FOLLOWERS + " " + Role.FOLLOWERS + " 1");
            out.add(dice.chance(60) ? "await write" : "await leader");
            out.add("recover " + Role.PREVIOUS_LEADER, "recover " + Role.LEADER);
            out.briefPause();
        });
        // without this follower, a late reply may decide the quorum
        if (dice.chance(50)) out.fault(out.mainFault(), Role.FOLLOWER);
        for (int i = 0; i < held; i++) {
            out.add("recover oldest");
            out.briefPause();
        }
    }

    /** The leader stays, while a follower's requests are answered late. That tests their retries. */
    void lateAnswers() {
        out.add("await write");
        out.times(3, 6, () -> {
            String ends = dice.chance(70) ? Role.LEADER + " " + Role.FOLLOWER : Role.FOLLOWER + " " + Role.LEADER;
            out.add(Scene.HOLD + " " + ends + " all");
            out.times(1, 3, () -> {
                out.add("await write");
                out.add("wait " + Math.max(1, out.failoverMs * dice.between(5, 60) / 100));
            });
            out.add("recover");
            out.briefPause();
        });
    }

    /** A node that is far behind stays so if its catch-up is broken, so one absence serves for several attempts. */
    void catchUpBrokenAtEvent() {
        out.add("await write");
        // a start has events of its own, which would draw the first attempt away from the catch-up
        List<String> withoutStart = out.scene.faults(Trait.SILENCES_NODE.and(Trait.RESTARTS.negate()));
        out.faultNow(withoutStart.isEmpty() ? out.mainFault() : dice.oneOf(withoutStart), Role.FOLLOWER);
        new Episodes(out).outrunThresholds();
        out.times(2, 4, () -> {
            out.add("recover");
            if (out.scene.has(Trait.ENDS_PROCESS_AT_ONCE) && dice.chance(55)) crashInInstall();
            else breakTransfer();
            out.briefPause();
        });
        out.add("recover", "await catch-up");
    }

    private void crashInInstall() {
        NodeEvent event = dice.oneOf(STEPS_OF_AN_INSTALL);
        out.aims().awaitEvent(event, Role.LAGGING, event == NodeEvent.WRITE || event == NodeEvent.SYNC ? 3 : 1);
        out.faultNow(dice.oneOf(out.scene.faults(Trait.ENDS_PROCESS_AT_ONCE)), Role.SAME);
    }

    /** The receiver goes away when the leader has just decided to send, or when the data has just arrived. */
    private void breakTransfer() {
        if (dice.chance(30)) out.aims().awaitRareEvent(NodeEvent.RECEIVE, Role.LAGGING);
        else if (dice.chance(40)) out.aims().awaitRareEvent(NodeEvent.BEFORE_SEND, Role.LEADER);
        else out.aims().awaitEvent(NodeEvent.LOG, Role.LEADER, 3);
        // a brief pause or blackhole would only delay the transfer
        List<String> breaking = out.scene.faults(
                Trait.ENDS_PROCESS_AT_ONCE.or(kind -> kind.name().equals(Scene.CUT)));
        out.faultNow(breaking.isEmpty() ? out.mainFault() : dice.oneOf(breaking), Role.LAGGING);
    }

    /** Votes, truncations and snapshots come only after a disturbance. A fault strikes in the middle of one. */
    void rareEvents() {
        out.times(2, 5, () -> {
            disturb();
            out.times(1, 2, () -> {
                out.aims().awaitRareEvent();
                out.aims().maybeStarve();
                out.faultNow(dice.oneOf(out.kinds.faults()), dice.chance(85) ? Role.SAME : Role.ALL);
                if (dice.chance(40)) nextMoment();
                out.add("recover");
            });
            if (dice.chance(60)) out.add("await write");
        });
    }

    private void disturb() {
        if (dice.chance(25)) return; // the steady state has rare events of its own, such as snapshots
        if (out.kinds.action().isPresent() && dice.chance(30)) {
            out.faultNow(out.kinds.action().get(), dice.chance(50) ? Role.LEADER : Role.FOLLOWER);
            return;
        }
        boolean election = out.scene.failsOver() && dice.chance(60);
        out.faultNow(dice.oneOf(out.scene.faults(Trait.SILENCES_NODE)), election ? Role.LEADER : Role.FOLLOWER);
        if (election && dice.chance(50)) return;
        if (out.scene.failsOver()) out.add("await write");
        if (out.scene.failsOver() && dice.chance(40)) new Episodes(out).outrunLog();
        out.add("recover");
    }

    /** Leases, sessions and timers all expire at once, maybe while a node is away. */
    void timeSkipped() {
        // a node that is still starting may give up by its own timeout, as it should
        out.add("await write");
        out.add("await catch-up");
        if (dice.chance(60)) out.fault(dice.oneOf(StepWriter.ANY_ROLE));
        out.faultNow(Scene.SKIP_TIME, Role.ALL);
        out.add("await write");
    }

    /** Configurations of several terms stay uncommitted, and some are truncated. */
    void membersInStorm() {
        List<String> changes =
                out.scene.names().stream().filter(ActionNames::changesMembers).toList();
        out.add("await catch-up");
        out.faultNow(dice.oneOf(changes), dice.chance(70) ? Role.FOLLOWER : Role.LEADER);
        out.times(2, 4, () -> {
            out.briefPause();
            out.fault(out.mainFault(), dice.chance(70) ? Role.LEADER : Role.MINORITY);
            out.add("await write");
            out.add("recover");
        });
        out.add("await catch-up");
        if (!out.scene.has(Trait.ENDS_PROCESS_AT_ONCE) || dice.chance(40)) return;
        // a start takes the members from a snapshot and the log after it
        if (out.scene.names().contains("compact") && dice.chance(50)) out.add("compact all", "await actions");
        out.faultNow(dice.oneOf(out.scene.faults(Trait.ENDS_PROCESS_AT_ONCE)), Role.ALL);
    }
}
