package hunt.planning;

import fault.kinds.FaultKinds;
import fault.kinds.Trait;
import hunt.planning.Situation.Family;
import hunt.steps.FaultTraits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import search.Dice;

/** The mix of one simulated run. Each round has its own subset of the faults and aims, and its own tempo. */
final class SimulatedMix implements Mix {
    /** The faults of a round. A later fault may repair what an earlier one broke, so some rounds are checked soon. */
    private static final List<Integer> ROUND_FAULTS = List.of(10, 18, 30);

    private static final Map<Family, Integer> CARDS =
            Map.of(Family.DENSE, 11, Family.BASIC, 8, Family.SWEEP, 2, Family.SLOW, 1);
    private static final List<Integer> WAIT_PERCENTS = List.of(20, 50, 50, 100);
    private static final List<Integer> WRITE_PERCENTS = List.of(15, 15, 30, 30, 60);
    private static final List<Integer> EVENT_PERCENTS = List.of(0, 30, 60, 90);
    /** Glitches blur the timing of aimed episodes, so half of the rounds have none. */
    private static final List<Integer> GLITCHES = List.of(0, 14);

    private static final List<Integer> LAG_PERCENTS = List.of(0, 40, 80);
    private static final int KEEP_PERCENT = 60;
    private static final int FAILING_DISK_PERCENT = 50;
    private static final int THREADS_PERCENT = 80;
    private static final int LAGGING_PERCENT = 60;

    private final Dice dice;
    private final Swarm swarm;
    private final Deck<Family> families;
    private final Deck<Situation> situations;
    private final StartCost startCost;
    private final Map<String, Integer> earlierTurns;
    private final Map<String, Integer> turns = new HashMap<>();
    private long faults;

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

    SimulatedMix(Dice dice, StartCost startCost, Map<String, Integer> earlierTurns) {
        this.earlierTurns = earlierTurns;
        this.dice = dice;
        this.startCost = startCost;
        swarm = new Swarm(new Dice(dice.random().split()));
        families = new Deck<>(dice, CARDS::get);
        situations = new Deck<>(dice, situation -> situation.cards);
    }

    /** The episodes of this run, by situation. */
    Map<String, Integer> turns() {
        return turns;
    }

    long plannedFaults() {
        return faults;
    }

    @Override
    public List<Episode> nextRound(Scene all) {
        Scene scene = allowed(all).in(style(all));
        Scene subset = subset(scene);
        boolean dear = startCost == StartCost.HIGH && scene.has(Trait.RESTARTS);
        long end = faults + (dear ? ROUND_FAULTS.getFirst() : dice.oneOf(ROUND_FAULTS));
        var glitches = new Glitches(new Dice(dice.random().split()), scene);
        List<Episode> episodes = new ArrayList<>();
        while (faults < end) {
            Episode episode = draw(scene, subset);
            faults += episode.faults();
            episodes.add(glitches.addTo(episode));
        }
        return episodes;
    }

    /** A restart clears what is wrong in memory, and a failing disk excuses crashes, so some rounds do without. */
    private Scene allowed(Scene all) {
        Scene scene = all.without(FaultTraits.named(Trait.ON_THREADS));
        if (!dice.chance(FAILING_DISK_PERCENT)) scene = scene.without(FaultTraits.named(Trait.EXCUSES_CRASH));
        Scene withoutRestarts = scene.without(FaultTraits.named(Trait.RESTARTS).or(all::takesNodeOver));
        boolean needsRestarts = !withoutRestarts.hasPeers() || !withoutRestarts.canSilenceNode();
        return needsRestarts || dice.chance(startCost.restartPercent) ? scene : withoutRestarts;
    }

    private Scene subset(Scene scene) {
        String certain = dice.oneOf(scene.canSilenceNode() ? scene.faults(Trait.SILENCES_NODE) : scene.names());
        return scene.without(name -> !name.equals(certain) && !dice.chance(KEEP_PERCENT));
    }

    private Style style(Scene all) {
        boolean threads = dice.chance(THREADS_PERCENT);
        return new Style(
                true,
                dice.oneOf(WAIT_PERCENTS),
                dice.oneOf(WRITE_PERCENTS),
                dice.oneOf(EVENT_PERCENTS),
                dice.oneOf(GLITCHES),
                dice.oneOf(LAG_PERCENTS),
                all.faults(Trait.ON_THREADS).stream()
                        .filter(_ -> threads && dice.chance(KEEP_PERCENT))
                        .toList());
    }

    /** An episode goes beyond the subset only if its situation needs that. */
    private Episode draw(Scene scene, Scene subset) {
        List<Family> possible = Stream.of(Family.values())
                .filter(it -> !it.possibleIn(forFamily(it, scene)).isEmpty())
                .toList();
        Family family = families.draw(possible).orElseThrow();
        Situation situation = choose(family.possibleIn(forFamily(family, scene)));
        turns.merge(situation.toString(), 1, Integer::sum);
        Scene used = forFamily(family, situation.isPossibleIn(forFamily(family, subset)) ? subset : scene);
        return situation.episode(dice, used, swarm.forEpisode(used, situation));
    }

    private static Scene forFamily(Family family, Scene scene) {
        return family == Family.SWEEP ? scene : scene.without(FaultKinds::needsProbe);
    }

    /** Few rounds have all that some situations need, so those that lag behind their share are preferred. */
    private Situation choose(List<Situation> possible) {
        if (!dice.chance(LAGGING_PERCENT)) return situations.draw(possible).orElseThrow();
        List<Situation> order = new ArrayList<>(possible);
        Collections.shuffle(order, dice.random());
        return Collections.min(order, Comparator.comparingDouble(this::turnsPerCard));
    }

    private double turnsPerCard(Situation situation) {
        String name = situation.toString();
        return (earlierTurns.getOrDefault(name, 0) + turns.getOrDefault(name, 0) + 0.5) / situation.cards;
    }
}
