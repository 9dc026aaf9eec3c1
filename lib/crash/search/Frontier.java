package crash.search;

import crash.cause.FilePattern;
import crash.state.CrashState;
import crash.state.Run;
import disk.CrashKind;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.random.RandomGenerator;

/** The work that is left on one run: its unchecked images, and the states whose recovery may be recorded. */
final class Frontier<P> {
    /** An image that outlasts more acknowledgements than these is in no new class. */
    private static final int MAX_ACKNOWLEDGEMENTS = 2;

    final RarestFirst<Candidate<P>> unchecked;
    /** The images that a known cause probably breaks. */
    final Queue<Candidate<P>> postponed = new ConcurrentLinkedQueue<>();

    final RarestFirst<CrashState<P>> origins;
    /** The number of crashes before this run. */
    final int depth;

    private final Run<P> run;
    private final CrashPoints points;
    private final Rarity rarity;

    /** The states of one image, the mildest first, and the state whose recovery may be recorded if they pass. */
    record Candidate<P>(List<CrashState<P>> states, CrashState<P> origin, Rarity.Category category) {}

    Frontier(Run<P> run, CrashPoints points, Rarity rarity, RandomGenerator random) {
        this.run = run;
        this.points = points;
        this.rarity = rarity;
        depth = run.origin().map(origin -> origin.chain().size()).orElse(0);
        unchecked = new RarestFirst<>(random.nextLong());
        origins = new RarestFirst<>(random.nextLong());
    }

    /**
     * Adds images that differ only in times and inode numbers. Few programs trust those, so the image under the latest
     * promises stands for all of them, and the others share one class with those of all other states.
     */
    void addImages(List<List<CrashState<P>>> images, CrashState<P> mildest) {
        List<CrashState<P>> latest = Collections.max(images, Comparator.comparingInt(this::lastEpoch));
        Rarity.Category others = rarity.category("state with other stamps", "", 1);
        for (List<CrashState<P>> states : images) {
            // the latest image is checked soon, so it exchanges its origin with the image of the mildest state
            CrashState<P> own = states.getFirst();
            Candidate<P> candidate = own == latest.getFirst()
                    ? new Candidate<>(states, mildest, categoryOf(mildest, lastPosition(latest)))
                    : new Candidate<>(states, own == mildest ? latest.getFirst() : own, others);
            unchecked.add(candidate.category, candidate);
        }
    }

    private int lastEpoch(List<CrashState<P>> states) {
        return points.epoch(lastPosition(states));
    }

    private int lastPosition(List<CrashState<P>> states) {
        return states.stream().mapToInt(CrashState::position).max().orElseThrow();
    }

    /** An image that is still possible after an acknowledgement is suspect, so it has a group of its own. */
    private Rarity.Category categoryOf(CrashState<P> mildest, int last) {
        int first = mildest.position();
        int outlasted = Math.min(MAX_ACKNOWLEDGEMENTS, points.acknowledgements(last) - points.acknowledgements(first));
        CrashKind kind = mildest.crash().kind();
        String history = run.origin().filter(Frontier::isKill).isPresent() ? " after a kill " : " ";
        return rarity.category(
                "state in " + points.activity(first) + " " + outlasted,
                kind + history + points.surroundings(first),
                StateListing.weight(kind));
    }

    /** The files that a kill leaves unsynced are part of its class, since a later power loss can still take them. */
    void addOrigin(CrashState<P> recovered) {
        List<String> unsynced = recovered.disk().unsyncedPaths().stream()
                .map(FilePattern::of)
                .distinct()
                .toList();
        String group = isKill(recovered) ? "recovery from a kill" : "recovery from a power loss";
        origins.add(rarity.category(group, points.activity(recovered.position()) + unsynced, 1), recovered);
    }

    private static boolean isKill(CrashState<?> state) {
        return state.crash().kind() == CrashKind.KILL;
    }

    boolean hasImages() {
        return !unchecked.isEmpty() || !postponed.isEmpty();
    }
}
