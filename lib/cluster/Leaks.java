package cluster;

import static org.hamcrest.Matchers.empty;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Case;
import kit.Leftovers;
import kit.Skipped;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.simulated.SimulatedProcesses;
import kit.simulated.Simulator;
import org.apache.commons.lang3.function.FailableToLongFunction;

/** Finds what requests leave behind in the processes of a node and in its folder (docs/reference/runner.md#leaks). */
public final class Leaks {
    /** Each round has twice the turns of the one before: a leak keeps pace, while pools and heaps fill up. */
    private static final List<Integer> TURNS = List.of(10, 20, 40, 80, 160);

    private static final int DECIDING_ROUNDS = 2;
    /** More than the pools of the known servers hold, and than the 32 spare redo logs of MySQL. */
    private static final int PILE = 50;

    private static final Duration TIDYING = Duration.ofSeconds(10);
    /** A count reads the whole table of sockets, so polling at the usual rate would occupy a core. */
    private static final long RECOUNT_MILLIS = 500;
    /** A trash folder is emptied later on purpose. */
    private static final Predicate<String> TEMPORARY = Pattern.compile(
                    "(?i)(?!.*trash)(.*[./_-])?(tmp|temp|temporary|partial)([./_-].*)?")
            .asMatchPredicate();

    /** A leak adds {@code least} in each turn, and a {@code share} of the first size: collected heaps may double. */
    private record Kind(String name, String unit, double least, double share, ToLongBiFunction<Case, Node> size) {}

    private static final List<Kind> KINDS = List.of(
            new Kind(
                    "open-files",
                    "",
                    0.25,
                    0,
                    (_, node) -> sum(node, pid -> OperatingSystem.here().openFiles(pid))),
            new Kind(
                    "threads",
                    "",
                    0.25,
                    0,
                    (_, node) ->
                            sum(node, pid -> OperatingSystem.here().threads(pid).size())),
            new Kind("memory", " MiB", 0.1, 0.005, (_, node) -> sum(node, Leaks::residentMib)),
            new Kind(
                    "temporary-files",
                    "",
                    0.25,
                    0,
                    (c, node) -> temporary(c, node).count()));

    /** One figure of one node: after the warm-up, and after each round. */
    private record Series(Kind kind, Node node, Growth growth) {
        boolean keptPace(int lastRounds) {
            return growth.keptPace(
                    Math.max(kind.least, kind.share * growth.sizes().getFirst()), lastRounds);
        }

        @Override
        public String toString() {
            return "%s of %s: %s%s after a warm-up and %s more turns"
                    .formatted(kind.name, node, growth.sizes(), kind.unit, growth.batches());
        }
    }

    private Leaks() {}

    /** Repeats the turn, and checks that no node grows with it. Skipped for nodes that run elsewhere. */
    public static void afterEqualWork(Case c, List<Node> nodes, Case.Work turn) throws Exception {
        boolean seesThreads =
                !OperatingSystem.here().threads(ProcessHandle.current().pid()).isEmpty();
        if (!seesThreads) c.note("left out: leaks of threads, which this system does not list");
        List<Kind> kinds = KINDS.stream()
                .filter(kind -> seesThreads || !kind.name.equals("threads"))
                .toList();
        List<Node> local =
                nodes.stream().filter(node -> !node.processes().isEmpty()).toList();
        if (local.isEmpty()) throw new Skipped("leak detection needs local processes");
        for (int i = 0; i < TURNS.getFirst(); i++) turn.run(); // the warm-up
        List<Series> all = new ArrayList<>();
        for (Node node : local)
            for (Kind kind : kinds) all.add(new Series(kind, node, new Growth(() -> kind.size.applyAsLong(c, node))));
        for (int round = 0; round < TURNS.size(); round++) {
            if (round >= DECIDING_ROUNDS && all.stream().noneMatch(series -> series.keptPace(1))) break;
            for (int i = 0; i < TURNS.get(round); i++) turn.run();
            for (Series series : all) series.growth.measureAfter(TURNS.get(round));
        }
        all.forEach(series -> c.trail().note(series.toString()));
        List<Series> leaking =
                all.stream().filter(series -> series.keptPace(DECIDING_ROUNDS)).toList();
        for (Kind kind : kinds)
            c.check(
                    "equal-work.leaves-no-" + kind.name,
                    leaking.stream().filter(series -> series.kind.equals(kind)).toList(),
                    empty());
    }

    /** A process that has just ended counts as nothing. */
    static long sum(Node node, FailableToLongFunction<Long, IOException> size) {
        return node.processes().stream()
                .mapToLong(p -> Unchecked.orElse(0L, () -> size.applyAsLong(p.pid())))
                .sum();
    }

    /** The heap of a Java program grows until it is full, whatever it is asked. */
    private static long residentMib(long pid) throws IOException {
        boolean java = ProcessHandle.of(pid)
                .flatMap(p -> p.info().command())
                .orElse("")
                .endsWith("java");
        return java ? 0 : OperatingSystem.here().residentMib(pid);
    }

    /** Checks for piles that no work explains. A node that is paused cannot tidy up, and is left out. */
    public static void atEnd(Case c, List<Node> nodes) {
        List<Node> running = nodes.stream().filter(Node::isJudgedAndAwake).toList();
        if (!running.isEmpty())
            c.checkWithin(
                    TIDYING,
                    "cluster.nothing-piles-up",
                    Suppliers.memoizeWithExpiration(
                            () -> running.stream()
                                    .flatMap(node -> piles(c, node))
                                    .toList(),
                            RECOUNT_MILLIS,
                            TimeUnit.MILLISECONDS)::get,
                    empty());
    }

    private static Stream<String> piles(Case c, Node node) {
        var counts = new TreeMap<String, Long>();
        var system = OperatingSystem.here();
        if (sum(node, system::openFiles) >= PILE) counts.putAll(system.descriptors(node.pid())); // the costly look
        List<String> files = temporary(c, node)
                .filter(f -> TEMPORARY.test(f.replaceFirst(".*/", "")))
                .toList();
        if (!files.isEmpty()) counts.put("temporary files, such as " + files.getFirst(), (long) files.size());
        return counts.entrySet().stream()
                .filter(count -> count.getValue() >= PILE)
                .map(count -> node + " has " + count.getValue() + " " + count.getKey());
    }

    static Stream<String> temporary(Case c, Node node) {
        Path data = c.workspace().dataFolder();
        // a working directory mirrors the user's folders, and the time of a run must not depend on their entries
        if (Simulator.isInside()) return SimulatedProcesses.temporaryFiles(data, node.id());
        return temporaryFiles(data, node.id());
    }

    /** The folders of a node are named after it: n1, n1-tmp. */
    public static Stream<String> temporaryFiles(Path data, String nodeId) {
        return Leftovers.entries(data).stream()
                .filter(top -> (top.getFileName() + "-").startsWith(nodeId + "-"))
                .flatMap(top -> Leftovers.below(top).stream().map(f -> top.getFileName() + "/" + f))
                .filter(TEMPORARY)
                .sorted();
    }
}
