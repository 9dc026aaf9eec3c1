package runner;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kit.HuntOptions;
import kit.Options;
import kit.TestedSystem;

/** How the runner treats hunts: they are not divided among jobs and shards, but repeated with other seeds. */
final class Hunts {
    private static final long SEEDS_PER_SHARD = 1_000_003;

    /** The shortest simulated hunt in which the optimizing compiler saves more time than it takes. */
    private static final Duration LONG_SIMULATION = Duration.ofMinutes(1);

    /** The same for a hunt of crash states. */
    private static final Duration LONG_CRASH_SEARCH = Duration.ofSeconds(20);

    /** A tracer finds the processor's caches cold after each stop, so its code and data must be compact. */
    private static final List<String> COMPUTING_OPTIONS = List.of(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseTransparentHugePages",
            "-Xmn48m",
            "-XX:TieredStopAtLevel=4",
            // these shorten the compilation
            "-XX:InlineSmallCode=1000",
            "-XX:FreqInlineSize=100",
            "-XX:LoopOptsCount=5",
            "-XX:LoopUnrollLimit=0");

    private Hunts() {}

    /** The JVM options that a long hunt adds to its worker, if that computes much. Other cases have none. */
    static List<String> workerOptions(CaseFile file, Options options) {
        boolean isSimulated = options.simulation().isOn();
        Duration least = isSimulated ? LONG_SIMULATION : LONG_CRASH_SEARCH;
        boolean isLongSearch = isHunt(file)
                && (isSimulated
                        || file.system().filter(TestedSystem::huntsCrashStates).isPresent())
                && options.simulation().replayOf().isEmpty()
                && options.log().schedule().isEmpty()
                && options.log().searchTime().orElse(least).compareTo(least) >= 0;
        return isLongSearch ? COMPUTING_OPTIONS : List.of();
    }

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
