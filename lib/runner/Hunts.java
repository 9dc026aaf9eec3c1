package runner;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kit.HuntOptions;

/** How the runner treats hunts: they are not divided among jobs and shards, but repeated with other seeds. */
final class Hunts {
    private static final long SEEDS_PER_SHARD = 1_000_003;

    private Hunts() {}

    static boolean isHunt(CaseFile file) {
        return file.tags().contains(HuntOptions.TAG);
    }

    static boolean areAll(List<CaseFile> selected) {
        return !selected.isEmpty() && selected.stream().allMatch(Hunts::isHunt);
    }

    /** The number of rounds that keeps the jobs of {@code --jobs} busy. A simulated hunt does that by itself. */
    static int rounds(RunOptions asked, List<CaseFile> selected) {
        return asked.jobs != null
                        && areAll(selected)
                        && !asked.options.simulation().isOn()
                ? Math.max(asked.rounds(), asked.jobs / selected.size())
                : asked.rounds();
    }

    /** The simulations of each hunt: its share of the jobs, when so many turns are to run. */
    static int simulations(RunOptions asked, long turns) {
        return (int) Math.max(1, asked.lanes() / turns);
    }

    /** The seed of a turn, given that of {@code --seed}. */
    static long seed(long given, Turn turn, RunOptions asked) {
        return isHunt(turn.file())
                ? given + turn.round() - 1 + (asked.shard == null ? 0 : (asked.shard.number() - 1) * SEEDS_PER_SHARD)
                : given;
    }

    /** For a user's driver: the basic case, which has the lowest number, then the hunt, then all others. */
    static List<CaseFile> afterBasicCase(List<CaseFile> order) {
        if (order.stream().noneMatch(Hunts::isHunt)) return order;
        Stream<CaseFile> basic = order.stream().min(Comparator.comparing(CaseFile::name)).stream();
        return Stream.of(basic, order.stream().filter(Hunts::isHunt), order.stream())
                .flatMap(files -> files)
                .distinct()
                .toList();
    }
}
