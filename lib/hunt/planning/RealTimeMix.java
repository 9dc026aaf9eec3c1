package hunt.planning;

import fault.kinds.FaultKinds;
import fault.kinds.Trait;
import hunt.planning.Situation.Family;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import search.Dice;

/**
 * Shares real time among the families of situations. The basic ones find most bugs, so the others get little time
 * until those have had their turns. A hunt's age is counted in episodes, so that one on a slow cluster stays young.
 */
final class RealTimeMix implements Mix {
    private static final Share SWEEPS = new Share(Family.SWEEP, 8, 35);
    private static final Share SLOW = new Share(Family.SLOW, 12, 20);
    /** The shares begin to grow after so many episodes for each basic situation, and are full after twice as many. */
    private static final int YOUNG_TURNS = 3;

    private static final int UNREACHED_PERCENT = 50;
    private static final int FAILPOINT_IN_BASIC_PERCENT = 25;

    private final Dice dice;
    private final Swarm swarm;
    private final Deck<Situation> deck;
    private final boolean blind;
    private final Predicate<Situation> reached;
    private final LongSupplier roundMs;
    private final Set<Opening> opened = new HashSet<>();
    private final Set<Situation> tried = new HashSet<>();
    private final Map<Family, Long> spentMs = new EnumMap<>(Family.class);
    /** The episodes of the current round that have not run. */
    private final Deque<Planned> pending = new ArrayDeque<>();

    private int episodes;
    private int stepsTaken;
    private long roundEndMs;

    /** A family's part of the time, in percent. */
    private record Share(Family family, int young, int mature) {}

    private record Planned(Episode episode, Family family, Optional<Opening> opening) {}

    RealTimeMix(Dice dice, boolean blind, Predicate<Situation> reached, int earlierEpisodes, LongSupplier roundMs) {
        this.dice = dice;
        this.blind = blind;
        this.reached = reached;
        this.roundMs = roundMs;
        episodes = earlierEpisodes;
        swarm = new Swarm(new Dice(dice.random().split()));
        deck = new Deck<>(dice, situation -> situation.cards);
    }

    /** The number of episodes that have run, with those of earlier hunts. */
    int episodes() {
        return episodes;
    }

    boolean isOpening(Scene scene) {
        return !blind && !scene.target().isEmbedded() && !opened.containsAll(Opening.possibleIn(scene));
    }

    @Override
    public List<Episode> nextRound(Scene all) {
        for (Planned unused : pending) if (unused.opening.isEmpty()) deck.putBack(unused.episode.situation());
        pending.clear();
        Scene scene = swarm.forRound(all);
        long lengthMs = roundMs.getAsLong();
        roundEndMs = totalMs() + lengthMs;
        long stepMs = Math.max(1, (totalMs() + scene.pace().failoverMs()) / (stepsTaken + 2));
        long plannedMs = 0;
        do {
            pending.add(nextOpening(all).orElseGet(() -> draw(scene)));
            plannedMs += stepMs * pending.getLast().episode.steps().size();
        } while (plannedMs < lengthMs * 3 / 2);
        return pending.stream().map(Planned::episode).toList();
    }

    @Override
    public boolean episodeEnded(long elapsedMs) {
        Planned ended = pending.pop();
        ended.opening.ifPresent(opened::add);
        tried.add(ended.episode.situation());
        spentMs.merge(ended.family, elapsedMs, Long::sum);
        stepsTaken += ended.episode.steps().size();
        episodes++;
        return totalMs() < roundEndMs;
    }

    private long totalMs() {
        return spentMs.values().stream().mapToLong(Long::longValue).sum();
    }

    private Optional<Planned> nextOpening(Scene scene) {
        return Opening.possibleIn(scene).stream()
                .filter(it -> !blind && !opened.contains(it))
                .filter(it -> pending.stream().noneMatch(planned -> planned.opening.equals(Optional.of(it))))
                .findFirst()
                .map(it -> new Planned(it.situation().episode(dice, scene, it.kinds()), Family.BASIC, Optional.of(it)));
    }

    private Planned draw(Scene scene) {
        if (blind) return provoke(dice.oneOf(Situation.possibleIn(scene)), scene, Family.BASIC);
        Scene plain = scene.without(FaultKinds::needsProbe);
        List<Situation> basic = Family.BASIC.possibleIn(plain);
        // without a plain crash, pause or cut, the sweeps are all that a hunt has
        if (!plain.canSilenceNode()) return provoke(choose(Situation.possibleIn(scene)), scene, Family.BASIC);
        double maturity = Math.clamp((double) episodes / (YOUNG_TURNS * basic.size()) - 1, 0, 1);
        if (isDue(SWEEPS, maturity, scene)) return sweep(scene);
        if (isDue(SLOW, maturity, plain)) return provoke(choose(Family.SLOW.possibleIn(plain)), plain, Family.SLOW);
        return provoke(choose(basic), plain, Family.BASIC);
    }

    /** A planned episode counts as a whole round, since its time is not known yet. */
    private boolean isDue(Share share, double maturity, Scene scene) {
        long planned = pending.stream().filter(it -> it.family == share.family).count();
        long takenMs = spentMs.getOrDefault(share.family, 0L) + planned * (roundEndMs - totalMs());
        double percent = share.young + maturity * (share.mature - share.young);
        return 100 * takenMs < percent * totalMs()
                && !share.family.possibleIn(scene).isEmpty();
    }

    /** Some functions run only in an election, a recovery or a catch-up. */
    private Planned sweep(Scene scene) {
        List<String> crashes = scene.faults(Trait.NEEDS_PROBE.and(Trait.RESTARTS));
        if (crashes.isEmpty() || !spentMs.containsKey(Family.SWEEP) || !dice.chance(FAILPOINT_IN_BASIC_PERCENT))
            return provoke(deck.draw(Family.SWEEP.possibleIn(scene)).orElseThrow(), scene, Family.SWEEP);
        Situation situation =
                dice.oneOf(Stream.of(Situation.RECOVERY_INTERRUPTED, Situation.CATCH_UP_INTERRUPTED, Situation.FAILOVER)
                        .filter(it -> it.isPossibleIn(scene))
                        .toList());
        Episode episode = situation.episode(dice, scene, Swarm.Kinds.only(dice.oneOf(crashes)));
        return new Planned(episode, Family.SWEEP, Optional.empty());
    }

    private Situation choose(List<Situation> possible) {
        List<Situation> unknown = possible.stream()
                .filter(it -> !reached.test(it) && !tried.contains(it))
                .filter(it -> pending.stream().noneMatch(planned -> planned.episode.situation() == it))
                .toList();
        return deck.draw(!unknown.isEmpty() && dice.chance(UNREACHED_PERCENT) ? unknown : possible)
                .orElseThrow();
    }

    private Planned provoke(Situation situation, Scene scene, Family family) {
        return new Planned(
                situation.episode(dice, scene, swarm.forEpisode(scene, situation)), family, Optional.empty());
    }
}
