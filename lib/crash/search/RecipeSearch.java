package crash.search;

import crash.state.CrashState;
import crash.state.Run;
import crash.state.Worker;
import disk.Crash;
import disk.CrashKind;
import disk.Disk;
import disk.Image;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Records a {@link Recipe} afresh, and checks the states that are most like its crashes. */
final class RecipeSearch<P> {
    private static final int CRASHES_AT_BEST_POSITION = 64;
    private static final int MIN_CRASHES_AT_A_POSITION = 4;

    private final Checker<P> checker;
    private final Effort effort;
    private final RandomGenerator random;
    private final BooleanSupplier isOver;

    /** The states that are tried for each earlier crash and for the last. The n-th origin gets an n-th of these. */
    record Effort(int origins, int states, Worker.Depth depth) {}

    private record Identity(long image, long stamps, long durableImage, int epoch) {}

    RecipeSearch(Checker<P> checker, Effort effort, long seed, BooleanSupplier isOver) {
        this.checker = checker;
        this.effort = effort;
        this.isOver = isOver;
        random = new SplittableRandom(seed);
    }

    void run(Recipe recipe) {
        run(recipe.stages(), Optional.empty(), 1);
    }

    private void run(List<Recipe.Stage> stages, Optional<CrashState<P>> origin, int divisor) {
        Recipe.Stage stage = stages.getFirst();
        Optional<Run<P>> run = checker.record(stage.plan(), origin);
        if (run.isEmpty()) return;
        List<Recipe.Stage> later = stages.subList(1, stages.size());
        int limit = Math.ceilDiv(later.isEmpty() ? effort.states : effort.origins, divisor);
        List<CrashState<P>> states = similarStates(run.get(), stage, limit);
        if (later.isEmpty()) checker.tally().listed(states.size(), Statistics.Listing.SOME);
        for (int i = 0; i < states.size() && !isOver.getAsBoolean(); i++) {
            if (later.isEmpty()) checker.passes(List.of(states.get(i)), effort.depth);
            else run(later, Optional.of(states.get(i)), divisor * (i + 1));
        }
    }

    /** Milder crashes follow, since a fix may leave none of the stage's own kind. */
    private List<CrashState<P>> similarStates(Run<P> run, Recipe.Stage stage, int limit) {
        var points = new CrashPoints(run.recording());
        List<Integer> positions = stage.positionsIn(points);
        Map<Identity, CrashState<P>> states = new LinkedHashMap<>();
        for (CrashKind kind :
                List.copyOf(EnumSet.range(CrashKind.KILL, stage.kind())).reversed())
            for (int rank = 0; rank < positions.size() && states.size() < limit; rank++) {
                int position = positions.get(rank);
                int count =
                        Math.max(MIN_CRASHES_AT_A_POSITION, Math.min(limit / 2, CRASHES_AT_BEST_POSITION) / (rank + 1));
                List<Crash> crashes = new ArrayList<>();
                if (points.allows(kind, position))
                    crashes.addAll(run.recording().diskAt(position).crashes(kind, random, count));
                if (kind == CrashKind.KILL) crashes.addAll(points.killsWithin(position));
                for (Crash crash : crashes) {
                    var state = new CrashState<>(run, position, crash);
                    Disk disk = state.disk();
                    Image left = disk.visible();
                    states.putIfAbsent(
                            new Identity(
                                    left.hash(),
                                    left.stampsHash(),
                                    disk.durable().hash(),
                                    points.epoch(position)),
                            state);
                }
            }
        return states.values().stream().limit(limit).toList();
    }
}
