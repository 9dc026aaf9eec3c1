package hunt.planning;

import fault.kinds.FaultKind;
import fault.kinds.Trait;
import hunt.ActionNames;
import hunt.execution.Hit;
import hunt.execution.Trace;
import hunt.steps.Expectation;
import hunt.steps.FaultTraits;
import hunt.steps.Role;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import search.Choices;
import search.Dice;
import search.ScheduleStep;

/**
 * The situations that a hunt aims at (docs/internals/steering.md#situations). A new one is a row here, with its
 * episode.
 */
@SuppressWarnings("ImmutableEnumChecker") // its functions have no state
public enum Situation {
    ANY_FAULT(
            1,
            _ -> true,
            Trait.DISABLES_NODE,
            Episodes::single,
            trace -> !trace.hits.isEmpty() || !trace.actions.isEmpty()),
    FAILOVER(
            3,
            Scene::failsOver,
            Trait.DISABLES_NODE,
            Episodes::failover,
            some(hit -> hit.deposedLeader() && hit.writes() > 0)),
    STALE_LEADER_RETURNS(
            5,
            Scene::failsOver,
            Trait.SILENCES_NODE,
            Episodes::staleLeaderReturns,
            some(hit -> hit.deposedLeader() && hit.after().isLeaderless())),
    SLOW_FAILOVER(
            2,
            scene -> scene.failsOver() && scene.has(FaultTraits::slows),
            Trait.SILENCES_NODE,
            Episodes::slowFailover,
            some(hit -> FaultTraits.slows(hit.kind()) && hit.changedLeader())),
    THREE_DIVERGING_LOGS(
            3,
            Scene::failsOver,
            Trait.SILENCES_NODE,
            Episodes::chase,
            trace -> trace.count(hit -> hit.deposedLeader() && hit.after().isLeaderless()) >= 2),
    LEADER_WAKES_ISOLATED(
            3,
            scene -> scene.failsOver() && scene.has(FaultTraits::splits),
            FaultTraits::pauses,
            Episodes::wakesIsolated,
            trace -> trace.count(hit -> hit.deposedLeader() && FaultTraits.pauses(hit.kind())) > 0
                    && trace.count(hit -> hit.deposedLeader() && hit.splitOff(1)) > 0),
    RESTART_IN_ELECTION(
            3,
            Scene::failsOver,
            Trait.ENDS_PROCESS_AT_ONCE,
            Episodes::duringElection,
            some(hit -> hit.restarts() && hit.before().isLeaderless() && !hit.isOnLeader())),
    LEADER_SPLIT_OFF(
            2,
            Scene::failsOver,
            FaultTraits::splits,
            episodes -> episodes.split(Role.LEADER),
            some(hit -> hit.splitOff(1) && hit.deposedLeader())),
    LEADER_IN_MINORITY(
            3,
            Scene::hasFiveNodes,
            FaultTraits::splits,
            episodes -> episodes.split(Role.MINORITY),
            some(hit ->
                    hit.before().size() >= 5 && hit.splitOff((hit.before().size() - 1) / 2) && hit.deposedLeader())),
    TWO_FOLLOWERS_SPLIT_OFF(
            1,
            Scene::hasFiveNodes,
            FaultTraits::splits,
            episodes -> episodes.split(Role.LAGGING, Role.FOLLOWER),
            some(hit -> hit.before().size() >= 5 && hit.splitOff(2) && !hit.isOnLeader() && hit.writes() > 0)),
    PARTIAL_PARTITION(
            1,
            Scene::hasPeers,
            FaultTraits::cutsOneLink,
            Episodes::partialPartition,
            some(hit -> FaultTraits.cutsOneLink(hit.kind()))),
    FLAPPING(
            1,
            Scene::hasPeers,
            kind -> kind.has(Trait.DISABLES_NODE) && !kind.has(Trait.RESTARTS),
            Episodes::flapping,
            trace ->
                    trace.count(hit -> !hit.restarts() && !hit.before().behind().isEmpty()) >= 3),
    OVERLAPPING_FAULTS(
            3,
            Scene::hasPeers,
            Trait.DISABLES_NODE,
            Episodes::rolling,
            some(hit -> !hit.nodes().containsAll(hit.before().disabled()))),
    CATCH_UP_BY_SNAPSHOT(
            2,
            Scene::failsOver,
            Trait.SILENCES_NODE,
            Episodes::snapshot,
            trace -> trace.showsSnapshotTransfer() && trace.count(hit -> hit.writes() > 0) > 0),
    CATCH_UP_INTERRUPTED(
            3,
            scene -> scene.failsOver() && scene.has(Trait.SILENCES_NODE),
            Trait.DISABLES_NODE,
            Episodes::duringCatchUp,
            some(hit -> hit.kind().has(Trait.DISABLES_NODE)
                    && hit.isOnAnyOf(hit.before().behind())
                    && !hit.isOnAnyOf(hit.before().starting()))),
    CRASH_AFTER_CATCH_UP(
            3,
            Scene::failsOver,
            Trait.ENDS_PROCESS_AT_ONCE,
            Episodes::afterCatchUp,
            trace -> trace.count(first -> first.writes() > 0
                            && trace.count(hit -> hit.restarts() && hit.followsCatchUpFrom(first)) > 0)
                    > 0),
    RECOVERY_INTERRUPTED(
            3,
            _ -> true,
            Trait.RESTARTS,
            Episodes::duringRecovery,
            some(hit -> hit.restarts() && hit.isOnAnyOf(hit.before().starting()))),
    ALL_NODES_FAIL(3, _ -> true, Trait.SILENCES_NODE, Episodes::allAtOnce, some(Hit::leftNoNode)),
    ALL_NODES_LOSE_POWER(
            3,
            _ -> true,
            FaultTraits::losesPowerAtOnce,
            Episodes::allAtOnce,
            some(hit -> hit.leftNoNode() && hit.kind().has(Trait.LOSES_POWER))),
    POWER_LOST_AFTER_LAST_WRITE(
            1,
            _ -> true,
            FaultTraits::losesPowerAtOnce,
            episodes -> episodes.extreme().powerLossAfterLastWrite(),
            some(hit -> hit.leftNoNode()
                    && hit.kind().has(Trait.LOSES_POWER)
                    && hit.before().idle())),
    NODES_RETURN_IN_TURN(
            3,
            Scene::failsOver,
            Trait.ENDS_PROCESS_AT_ONCE,
            episodes -> episodes.extreme().nodesReturnInTurn(),
            Trace::showsReturnsInTurn),
    TERMS_WITHOUT_REQUESTS(
            2,
            Scene::failsOver,
            Trait.SILENCES_NODE,
            episodes -> episodes.extreme().termsWithoutRequests(),
            trace -> trace.count(hit -> hit.deposedLeader()
                            && hit.before().silent()
                            && hit.after().silent())
                    >= 2),
    BACKLOG_OF_MANY_CLIENTS(
            1,
            scene -> scene.target().showsWrites(),
            Trait.SILENCES_NODE,
            episodes -> episodes.extreme().backlog(),
            trace -> trace.largestBacklog >= ExtremeEpisodes.MANY_CLIENTS && !trace.hits.isEmpty()),
    SLOW_DISKS_LOSE_POWER(
            2,
            scene -> scene.has(FaultTraits::slowsDisk),
            FaultTraits::losesPowerAtOnce,
            Episodes::slowDisksLosePower,
            trace -> trace.count(hit -> FaultTraits.slowsDisk(hit.kind()) && hit.leftNoNode()) > 0
                    && trace.count(hit -> hit.kind().has(Trait.LOSES_POWER)) > 0),
    WEAKEST_MAJORITY_RETURNS(
            4,
            scene -> scene.size() >= 3,
            Trait.SILENCES_NODE,
            Episodes::weakestMajority,
            trace -> trace.count(Hit::leftNoNode) > 0 && trace.count(hit -> !hit.leftNoNode() && hit.writes() > 0) > 0),
    CRASH_POINT(
            3,
            _ -> true,
            FaultTraits::isCrashPoint,
            Episodes::series,
            some(hit -> FaultTraits.isCrashPoint(hit.kind()))),
    FAILPOINT(
            8,
            _ -> true,
            Trait.NEEDS_PROBE,
            Episodes::series,
            some(hit -> hit.kind().has(Trait.NEEDS_PROBE))),
    INSIDE_ACTION(
            3,
            Scene::hasActions,
            Trait.CHOOSES_POINT,
            Episodes::insideAction,
            some(hit -> hit.kind().has(Trait.STRIKES_LATER)
                    && !hit.before().actions().isEmpty())),
    CRASH_AFTER_ACTION(
            3,
            Scene::hasActions,
            Trait.RESTARTS,
            Episodes::afterAction,
            trace -> !trace.actions.isEmpty()
                    && trace.count(hit ->
                                    hit.restarts() && hit.before().actions().isEmpty())
                            > 0),
    LEADER_LOST_IN_ACTION(
            2,
            scene -> scene.failsOver() && scene.hasActions(),
            Trait.SILENCES_NODE,
            Episodes::leaderLostInAction,
            some(hit -> hit.deposedLeader() && !hit.before().actions().isEmpty())),
    ACTION_ON_ABSENT_NODE(
            2,
            scene -> scene.failsOver() && scene.hasActions(),
            Trait.SILENCES_NODE,
            Episodes::actionOnAbsentNode,
            trace -> trace.hadActionOnAbsentNode),
    ACTION_RETRIED(
            1,
            Scene::hasActions,
            Trait.SILENCES_NODE,
            Episodes::actionRetried,
            trace -> !trace.hits.isEmpty() && trace.expectations.contains(Expectation.ACTION)),
    MEMBER_REPLACED(
            2,
            scene -> scene.names().contains(ActionNames.REPLACE_MEMBER),
            Trait.SILENCES_NODE,
            episodes -> episodes.changeMembers(ActionNames.REPLACE_MEMBER),
            trace -> trace.actions.contains(ActionNames.REPLACE_MEMBER)),
    QUORUM_RESIZED(
            3,
            scene -> scene.names().contains(ActionNames.RESIZE_CLUSTER),
            Trait.SILENCES_NODE,
            episodes -> episodes.changeMembers(ActionNames.RESIZE_CLUSTER),
            trace -> trace.actions.contains(ActionNames.RESIZE_CLUSTER)),
    MEMBER_CHANGE_MISSED(
            3,
            scene -> scene.hasFiveNodes() && scene.names().contains(ActionNames.REPLACE_MEMBER),
            Trait.SILENCES_NODE,
            episodes -> episodes.missesMemberChange(ActionNames.REPLACE_MEMBER),
            some(Hit::missedMemberChange)),
    SEVERAL_MEMBER_CHANGES_MISSED(
            2,
            scene -> scene.names().contains(ActionNames.RESIZE_CLUSTER),
            Trait.SILENCES_NODE,
            episodes -> episodes.missesMemberChange(ActionNames.RESIZE_CLUSTER),
            trace -> trace.count(Hit::missedMemberChange) > 0 && trace.actions.contains(ActionNames.RESIZE_CLUSTER)),
    MEMBER_CHANGE_ABANDONED(
            2,
            scene -> scene.failsOver() && scene.names().contains(ActionNames.ABANDON_REMOVAL),
            Trait.SILENCES_NODE,
            Episodes::memberChangeAbandoned,
            some(hit -> hit.isOnLeader() && hit.after().actions().contains(ActionNames.ABANDON_REMOVAL))),
    CLOCK_STEP_AT_CRASH(
            2,
            scene -> scene.names().contains(Scene.CLOCK_STEP),
            Trait.ENDS_PROCESS_AT_ONCE,
            Episodes::clockStep,
            trace -> trace.count(hit -> hit.kind().has(Trait.LASTS)) > 0 && trace.count(Hit::restarts) > 0),
    SILENT_CLIENTS(
            1, _ -> true, Trait.SILENCES_NODE, Episodes::silence, trace -> trace.hadSilence && !trace.hits.isEmpty()),
    MINORITY_STAYS_DOWN(
            2,
            Scene::survivesMinority,
            Trait.SILENCES_NODE,
            Episodes::minorityStaysDown,
            trace -> trace.expectations.contains(Expectation.WRITE)),
    REPEATED_FAULT(
            1,
            Scene::allowsLeakSeries,
            kind -> kind.has(Trait.SILENCES_NODE) && !kind.has(Trait.RESTARTS),
            Episodes::repeatedFault,
            trace -> trace.expectations.contains(Expectation.NO_LEAK) && trace.count(Hit::restarts) == 0),
    REPEATED_RESTART(
            1,
            Scene::allowsLeakSeries,
            Trait.ENDS_PROCESS_AT_ONCE,
            Episodes::repeatedFault,
            trace -> trace.expectations.contains(Expectation.NO_LEAK) && trace.count(Hit::restarts) > 0),
    ONE_NODE_WORN(
            1,
            scene -> scene.failsOver() && scene.allowsManyFaults(),
            Trait.SILENCES_NODE.and(Trait.RESTARTS.negate()),
            episodes -> episodes.extreme().oneNodeWorn(),
            trace -> trace.mostRepeatsOfAFault() >= ExtremeEpisodes.MANY_REPEATS),
    FAULT_STORM(
            6,
            Scene::allowsManyFaults,
            Trait.SILENCES_NODE,
            episodes -> episodes.dense().storm(),
            trace -> trace.count(hit -> !hit.before().disabled().isEmpty()) >= 4),
    LEADERS_IN_TURN(
            4,
            Scene::failsOver,
            Trait.SILENCES_NODE.and(Trait.RESTARTS.negate()),
            episodes -> episodes.dense().leadersInTurn(),
            trace -> trace.count(hit -> hit.deposedLeader() && !hit.restarts()) >= 3),
    SHORT_TERMS(
            3,
            scene -> scene.failsOver() && scene.allowsManyFaults(),
            Trait.SILENCES_NODE,
            episodes -> episodes.dense().shortTerms(),
            trace -> trace.count(hit -> hit.deposedLeader() && hit.writes() == 0) >= 2),
    RIVAL_CANDIDATES(
            2,
            scene -> scene.failsOver()
                    && scene.size() == 3
                    && scene.allowsManyFaults()
                    && scene.names().contains(Scene.BRIDGE),
            Trait.ENDS_PROCESS_AT_ONCE,
            episodes -> episodes.dense().rivalCandidates(),
            trace -> trace.count(hit -> FaultTraits.cutsOneLink(hit.kind()) && hit.changedLeader()) >= 2
                    && trace.count(Hit::restarts) >= 2),
    CRASH_IN_BARE_QUORUM(
            2,
            scene -> scene.failsOver() && scene.allowsManyFaults(),
            Trait.ENDS_PROCESS_AT_ONCE,
            episodes -> episodes.dense().bareQuorum(),
            some(hit -> hit.restarts()
                    && hit.before().atEvent()
                    && !hit.before().disabled().isEmpty()
                    && hit.after().isLeaderless())),
    LATE_MESSAGES(
            3,
            scene -> scene.failsOver() && scene.names().contains(Scene.HOLD),
            Trait.SILENCES_NODE,
            episodes -> episodes.dense().lateMessages(),
            some(hit -> hit.kind().name().equals(Scene.HOLD) && hit.changedLeader())),
    LATE_ANSWERS(
            3,
            scene -> scene.failsOver() && scene.names().contains(Scene.HOLD),
            Trait.SILENCES_NODE,
            episodes -> episodes.dense().lateAnswers(),
            some(hit -> hit.kind().name().equals(Scene.HOLD) && !hit.changedLeader() && hit.writes() > 0)),
    CATCH_UP_BROKEN_AT_EVENT(
            8,
            Scene::failsOver,
            Trait.SILENCES_NODE.and(Trait.STRIKES_LATER.negate()),
            episodes -> episodes.dense().catchUpBrokenAtEvent(),
            some(hit -> hit.before().atEvent() && hit.isOnAnyOf(hit.before().behind()))),
    FAULT_AT_EVENT(
            6,
            Scene::canSilenceNode,
            Trait.DISABLES_NODE.and(Trait.STRIKES_LATER.negate()).or(FaultTraits::aimsAtConnection),
            episodes -> episodes.dense().rareEvents(),
            some(hit -> hit.before().atEvent())),
    LEADER_LOST_IN_MEMBER_CHANGE(
            3,
            scene -> scene.failsOver() && scene.names().stream().anyMatch(ActionNames::changesMembers),
            Trait.SILENCES_NODE,
            episodes -> episodes.dense().membersInStorm(),
            some(hit -> hit.isOnLeader() && hit.before().actions().stream().anyMatch(ActionNames::changesMembers))),
    TIME_SKIPPED(
            1,
            scene -> scene.names().contains(Scene.SKIP_TIME),
            Trait.SILENCES_NODE,
            episodes -> episodes.dense().timeSkipped(),
            some(hit -> hit.kind().name().equals(Scene.SKIP_TIME)));

    /** The groups among which a {@link Mix} shares a hunt. */
    enum Family {
        /** Elections, crashes, catch-ups and backlogs. */
        BASIC,
        /** Each episode tries other functions. */
        SWEEP,
        /** Whole changes of members, and checks for stalls and leaks. */
        SLOW,
        /** Only a simulation has these. */
        DENSE;

        List<Situation> possibleIn(Scene scene) {
            return Stream.of(Situation.values())
                    .filter(it -> it.family() == this && it.isPossibleIn(scene))
                    .toList();
        }
    }

    /** Its share of its family's episodes. */
    final int cards;

    private final Predicate<Scene> needs;
    private final Predicate<FaultKind> faults;
    private final Consumer<Episodes> episode;
    private final Predicate<Trace> witness;

    Situation(
            int cards,
            Predicate<Scene> needs,
            Predicate<FaultKind> faults,
            Consumer<Episodes> episode,
            Predicate<Trace> witness) {
        this.cards = cards;
        this.needs = needs;
        this.faults = faults;
        this.episode = episode;
        this.witness = witness;
    }

    private static Predicate<Trace> some(Predicate<Hit> wanted) {
        return trace -> trace.count(wanted) > 0;
    }

    static List<Situation> possibleIn(Scene scene) {
        return Stream.of(values()).filter(it -> it.isPossibleIn(scene)).toList();
    }

    boolean isPossibleIn(Scene scene) {
        return (family() != Family.DENSE || scene.style().simulated())
                && needs.test(scene)
                && !faultsIn(scene).isEmpty();
    }

    /** The faults that can provoke it. A hunt with only mild faults and actions has just the first situation. */
    List<String> faultsIn(Scene scene) {
        return this == ANY_FAULT && !scene.canSilenceNode() ? scene.names() : scene.faults(faults);
    }

    Family family() {
        return switch (this) {
            case FAILPOINT, INSIDE_ACTION -> Family.SWEEP;
            case ACTION_RETRIED, MEMBER_REPLACED, QUORUM_RESIZED, MEMBER_CHANGE_MISSED -> Family.SLOW;
            case SEVERAL_MEMBER_CHANGES_MISSED -> Family.SLOW;
            case SILENT_CLIENTS, REPEATED_FAULT, REPEATED_RESTART, ONE_NODE_WORN -> Family.SLOW;
            case FAULT_STORM, LEADERS_IN_TURN, SHORT_TERMS, RIVAL_CANDIDATES, LATE_MESSAGES -> Family.DENSE;
            case FAULT_AT_EVENT, CRASH_IN_BARE_QUORUM, LEADER_LOST_IN_MEMBER_CHANGE, TIME_SKIPPED -> Family.DENSE;
            case LATE_ANSWERS, CATCH_UP_BROKEN_AT_EVENT -> Family.DENSE;
            default -> Family.BASIC;
        };
    }

    Episode episode(Dice dice, Scene scene, Swarm.Kinds kinds) {
        return new Episode(this, provoke(new StepWriter(new Dice(dice.random().split()), scene, kinds)));
    }

    public List<ScheduleStep> provoke(StepWriter out) {
        var episodes = new Episodes(out);
        out.aims().episodeBegins();
        episode.accept(episodes);
        episodes.end();
        return out.steps();
    }

    boolean isWitnessedBy(Trace trace) {
        return witness.test(trace);
    }

    @Override
    public String toString() {
        return Choices.word(this);
    }
}
