package crash.search;

import crash.state.Appearance;
import crash.state.CrashState;
import crash.state.Run;
import crash.state.Subject;
import disk.Crash;
import disk.CrashKind;
import disk.Disk;
import disk.Image;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Lists the crash states of a run, and merges those with one image. */
final class StateListing<P> {
    private static final int MAX_CRASHES_PER_SITE = 2048;
    /** A site with more crashes than the maximum cannot be exhausted anyway. */
    private static final int MAX_SAMPLE_PER_SITE = 256;

    /** A PASS needs all states without a torn write, so their sites may take more than an equal share of the budget. */
    private static final int MAX_SHARES_IF_UNTORN = 20;

    private static final int MIN_CRASHES_PER_SITE = 2;
    private static final int TORN_KINDS =
            (int) Stream.of(CrashKind.values()).filter(CrashKind::isTorn).count();

    private final Run<P> run;
    private final CrashPoints points;
    private final Comparator<CrashState<P>> mildestFirst = Comparator.comparing(
                    (CrashState<P> state) -> state.crash().kind())
            .thenComparing(state -> state.crash().isWithinWrite())
            .thenComparingInt(CrashState::position);
    private final Subject<P> subject;
    private final Map<Appearance, Map<Integer, CrashState<P>>> byImageAndEpoch = new LinkedHashMap<>();
    private final List<Site> sites = new ArrayList<>();
    private Statistics.Listing extent = Statistics.Listing.ALL;

    /** A position at which a kind of crash can leave many states. */
    private record Site(int position, CrashKind kind) {}

    /** Lists the states of all kills and plain power losses, which cost almost nothing. */
    StateListing(Run<P> run, CrashPoints points, Subject<P> subject) {
        this.run = run;
        this.points = points;
        this.subject = subject;
        for (CrashKind kind : new TreeSet<>(subject.kinds(run.plan())))
            for (int position = 0; position < points.size(); position++) {
                Disk disk = run.recording().diskAt(position);
                if (kind == CrashKind.KILL)
                    for (Crash crash : points.killsWithin(position))
                        add(position, crash, disk.after(crash).visible());
                if (!points.allows(kind, position)) continue;
                if (kind == CrashKind.KILL) add(position, Crash.KILL, disk.visible());
                else if (kind == CrashKind.POWER_LOSS)
                    add(position, Crash.POWER_LOSS, disk.after(Crash.POWER_LOSS).visible());
                else if (!points.precedesWrite(position)) sites.add(new Site(position, kind));
                if (kind == CrashKind.METADATA)
                    for (Crash crash : disk.lossesWithNewTimes())
                        add(position, crash, disk.after(crash).visible());
            }
    }

    /** Adds the power losses that keep some unsynced changes. Beyond the budget, these are a sample. */
    void addPartialLosses(int budget, Rarity rarity, RandomGenerator random, BooleanSupplier isOver) {
        var queue = new RarestFirst<Site>(random.nextLong());
        for (Site site : sites) {
            String name = site.kind + " " + points.surroundings(site.position);
            queue.add(rarity.category("site in " + points.activity(site.position), name, weight(site.kind)), site);
        }
        int left = budget;
        for (int sitesLeft = sites.size(); sitesLeft > 0 && left > 0 && !isOver.getAsBoolean(); sitesLeft--) {
            Site site = queue.poll().orElseThrow();
            Disk disk = run.recording().diskAt(site.position);
            int share = left / (site.kind.isTorn() ? sitesLeft : Math.min(sitesLeft, MAX_SHARES_IF_UNTORN));
            int limit = Math.clamp(share, MIN_CRASHES_PER_SITE, MAX_CRASHES_PER_SITE);
            List<Crash> crashes = disk.crashes(site.kind, random, limit);
            if (crashes.size() == limit) {
                extent = extent.and(site.kind.isTorn() ? Statistics.Listing.SOME_TEARS : Statistics.Listing.SOME);
                crashes = crashes.subList(0, Math.min(limit, MAX_SAMPLE_PER_SITE));
            }
            for (Crash crash : crashes)
                add(site.position, crash, disk.after(crash).visible());
            left -= Math.max(1, crashes.size());
        }
        if (!queue.isEmpty()) extent = Statistics.Listing.SOME;
    }

    /** The kinds of torn write together get the share of one other kind. */
    static int weight(CrashKind kind) {
        return kind.isTorn() ? TORN_KINDS : 1;
    }

    private void add(int position, Crash crash, Image image) {
        var state = new CrashState<>(run, position, crash);
        byImageAndEpoch
                .computeIfAbsent(Appearance.of(state, image, subject), _ -> new TreeMap<>())
                .merge(points.epoch(position), state, BinaryOperator.minBy(mildestFirst));
    }

    Statistics.Listing extent() {
        return extent;
    }

    int size() {
        return byImageAndEpoch.size();
    }

    /** Each image has its mildest state under each set of promises. Those with equal bytes are added together. */
    void addTo(Frontier<P> frontier) {
        Map<Appearance, List<List<CrashState<P>>>> byBytes = new LinkedHashMap<>();
        byImageAndEpoch.forEach(
                (appearance, states) -> byBytes.computeIfAbsent(appearance.withoutStamps(), _ -> new ArrayList<>())
                        .add(states.values().stream().sorted(mildestFirst).toList()));
        for (List<List<CrashState<P>>> images : byBytes.values())
            frontier.addImages(
                    images,
                    images.stream().map(List::getFirst).min(mildestFirst).orElseThrow());
    }
}
