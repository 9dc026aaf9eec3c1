package hunt.planning;

import fault.kinds.FaultKinds;
import fault.kinds.Trait;
import hunt.planning.Situation.Family;
import hunt.steps.FaultTraits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import search.Dice;

/** Draws the episodes of each round, in real time and in a simulation (docs/internals/steering.md). */
final class Mix {
    /** The faults of a round. A later fault may repair what an earlier one broke, so some rounds are checked soon. */
    private static final List<Integer> ROUND_FAULTS = List.of(10, 18, 30);

    private static final int LONG_ROUND_FAULTS = 60;

    private static final Map<Family, Integer> CARDS =
            Map.of(Family.DENSE, 11, Family.BASIC, 8, Family.SWEEP, 2, Family.SLOW, 1);
    private static final int KEEP_PERCENT = 60;
    private static final int FAILING_DISK_PERCENT = 50;
    private static final int ENDS_WITH_CLOCK_PERCENT = 60;
    private static final int LAST_WRITE_PERCENT = 50;
    private static final int DEAR_RETURNS_PERCENT = 50;

    private final Dice dice;
    private final Swarm swarm;
    private final Deck<Family> families;
    private final Deck<Situation> situations;
    private final StartCost startCost;
    private final Set<Opening> opened = new HashSet<>();
    /** The episodes of the current round that have not run. */
    private final Deque<Episode> waiting = new ArrayDeque<>();
    /** Those of its episodes that are openings. */
    private final IdentityHashMap<Episode, Opening> openings = new IdentityHashMap<>();
    /** Those that came from the deck. */
    private final List<Episode> drawn = new ArrayList<>();

    private long faults;
    private boolean hasCostlyChecks;

    /** The cost of a node's start. It sets the share of rounds with restarts. */
    enum StartCost {
        LOW(60),
        HIGH(15);

        private static final long MIN_HIGH_CALLS = 5_000;

        private final int restartPercent;

        StartCost(int restartPercent) {
            this.restartPercent = restartPercent;
        }

        static StartCost of(long systemCalls) {
            return systemCalls < MIN_HIGH_CALLS ? LOW : HIGH;
        }
    }

    Mix(Dice dice, StartCost startCost) {
        this.dice = dice;
        this.startCost = startCost;
        swarm = new Swarm(new Dice(dice.random().split()));
        families = new Deck<>(dice, CARDS::get);
        situations = new Deck<>(dice, situation -> situation.cards);
    }

    /** With costly checks, each round gets enough faults to fill its time. */
    void noteCostlyChecks(boolean areCostly) {
        hasCostlyChecks = areCostly;
    }

    long plannedFaults() {
        return faults;
    }

    /** A minute of real time has few episodes, so the basic ones come first. A simulated warm-up has had them. */
    private List<Opening> openingsLeft(Scene scene) {
        if (scene.style().simulated() || scene.target().isEmbedded()) return List.of();
        return Opening.possibleIn(scene).stream()
                .filter(it -> !opened.contains(it))
                .toList();
    }

    boolean isOpening(Scene scene) {
        return !openingsLeft(scene).isEmpty();
    }

    /** The episodes of the next round, in their order. It may end before the last one. */
    List<Episode> nextRound(Scene all) {
        waiting.stream().filter(drawn::contains).forEach(it -> situations.putBack(it.situation()));
        waiting.clear();
        drawn.clear();
        openings.clear();
        List<Episode> episodes = new ArrayList<>();
        for (Opening opening : openingsLeft(all)) {
            episodes.add(opening.situation().episode(dice, all, opening.kinds()));
            openings.put(episodes.getLast(), opening);
        }
        Scene scene = forRound(all);
        boolean dear = startCost == StartCost.HIGH && scene.has(Trait.RESTARTS);
        int drawnFaults = dear ? ROUND_FAULTS.getFirst() : dice.oneOf(ROUND_FAULTS);
        long end = faults + (hasCostlyChecks ? LONG_ROUND_FAULTS : drawnFaults);
        // dear restarts are rare, so a round often spends them on the episode that varies the order of starts
        if (dear && Situation.NODES_RETURN_IN_TURN.isPossibleIn(scene) && dice.chance(DEAR_RETURNS_PERCENT)) {
            episodes.add(planned(Situation.NODES_RETURN_IN_TURN, scene));
            scene = scene.without(FaultTraits.named(Trait.RESTARTS));
        }
        // this episode comes first, since its restarts would repair what earlier ones broke in memory
        Situation lastWrite = Situation.POWER_LOST_AFTER_LAST_WRITE;
        if (scene.style().simulated() && !dear && lastWrite.isPossibleIn(scene) && dice.chance(LAST_WRITE_PERCENT))
            episodes.add(planned(lastWrite, scene));
        Scene subset = subset(scene);
        while (faults < end) drawn.add(draw(scene, subset));
        episodes.addAll(drawn);
        // a restart resets the timers that a clock step has upset, so the checks should often come first
        if (Situation.CLOCK_STEP_AT_CRASH.isPossibleIn(all) && dice.chance(ENDS_WITH_CLOCK_PERCENT))
            episodes.add(planned(Situation.CLOCK_STEP_AT_CRASH, all.in(scene.style())));
        waiting.addAll(episodes);
        return episodes;
    }

    private Episode planned(Situation situation, Scene scene) {
        Scene used = forFamily(situation.family(), scene);
        Episode episode = situation.episode(dice, used, swarm.forEpisode(used, situation));
        faults += episode.faults();
        return episode;
    }

    /** Is told of each episode that has run. */
    void episodeEnded() {
        Optional.ofNullable(openings.get(waiting.pollFirst())).ifPresent(opened::add);
    }

    /** A restart clears what is wrong in memory, and a failing disk excuses crashes, so some rounds do without. */
    private Scene forRound(Scene all) {
        Scene scene = all.without(FaultTraits.named(Trait.ON_THREADS)).in(Style.draw(dice, all));
        if (!dice.chance(FAILING_DISK_PERCENT)) scene = scene.without(FaultTraits.named(Trait.EXCUSES_CRASH));
        Scene withoutRestarts = scene.without(FaultTraits.named(Trait.RESTARTS).or(all::takesNodeOver));
        boolean needsRestarts = !withoutRestarts.hasPeers() || !withoutRestarts.canSilenceNode();
        return needsRestarts || dice.chance(startCost.restartPercent) ? scene : withoutRestarts;
    }

    private Scene subset(Scene scene) {
        String certain = dice.oneOf(scene.canSilenceNode() ? scene.faults(Trait.SILENCES_NODE) : scene.names());
        return scene.without(name -> !name.equals(certain) && !dice.chance(KEEP_PERCENT));
    }

    /** An episode goes beyond the subset only if its situation needs that. */
    private Episode draw(Scene scene, Scene subset) {
        List<Family> possible = Stream.of(Family.values())
                .filter(it -> !it.possibleIn(forFamily(it, scene)).isEmpty())
                .toList();
        Family family = families.draw(possible).orElseThrow();
        Situation situation =
                situations.draw(family.possibleIn(forFamily(family, scene))).orElseThrow();
        return planned(situation, situation.isPossibleIn(forFamily(family, subset)) ? subset : scene);
    }

    private static Scene forFamily(Family family, Scene scene) {
        return family == Family.SWEEP ? scene : scene.without(FaultKinds::needsProbe);
    }
}
