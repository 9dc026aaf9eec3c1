package runner;

import com.fasterxml.jackson.core.type.TypeReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kit.Repository;
import kit.Result;
import kit.TestedSystem;
import kit.Unchecked;
import kit.Verdict;
import kit.text.Json;
import kit.text.ResultFile;

/**
 * What cases came to on one target before: kept in {@code .cache/past/TARGET.json}. A run starts its longest cases first,
 * so that it does not end with one of them running alone; {@code --failed} asks for those that are not good yet.
 * Where nothing is known of a case, the times of {@link RecordedDurations} stand in.
 */
final class PastRuns implements RunListener {
    private static final int VERDICTS_KEPT = 10;
    private static final long UNKNOWN_MS = 10_000;

    /** @param durationMs of the last run that came to its end, or null; @param verdicts the newest last */
    record Past(Long durationMs, Long cpuMs, List<Verdict> verdicts, List<String> failing, String target) {}

    final String target;
    private final Path file;
    private final RecordedDurations recorded;
    private final RecordedDurations recordedCpu;
    private final Map<String, Past> before;

    PastRuns(Repository repository, String target) {
        this.target = target;
        file = folder(repository).resolve(target + ".json");
        recorded = RecordedDurations.of(repository);
        recordedCpu = RecordedDurations.ofCpu(repository);
        before = read(file);
    }

    private static Path folder(Repository repository) { return repository.cache().resolve("past"); }

    /** One for each target that was ever run. */
    static List<PastRuns> ofAllTargets(Repository repository) {
        String[] files = folder(repository).toFile().list((folder, name) -> name.matches("[^.].*\\.json"));
        return files == null ? List.of() : Arrays.stream(files).sorted().map(f -> new PastRuns(repository, f.replaceFirst("\\.json$", ""))).toList();
    }

    private static Map<String, Past> read(Path file) {
        var type = new TypeReference<TreeMap<String, Past>>() {};
        return Unchecked.orElse(new TreeMap<>(), () -> Json.MAPPER.readValue(file.toFile(), type));
    }

    /** The longest first; one of which nothing is known counts as longest, and equals stay in order. */
    List<CaseFile> longestFirst(List<CaseFile> selected) {
        return selected.stream().sorted(Comparator.comparing(this::expectedMs, Comparator.reverseOrder())).toList();
    }

    /**
     * The longest cases first, beside the shortest one for an early verdict. On a server that has not passed most of
     * them yet, the cases without faults come first, and of these the shortest: they say most.
     */
    List<CaseFile> order(List<CaseFile> selected, int jobs) {
        if (2 * notGoodYet(selected).size() > selected.size() && !target.equals(TestedSystem.REFERENCE))
            return selected.stream().sorted(Comparator.comparing((CaseFile f) -> f.tags().contains("faults")).thenComparing(this::expectedMs)).toList();
        List<CaseFile> order = new ArrayList<>(longestFirst(selected));
        if (jobs > 1 && order.size() > jobs && expectedMs(order.getLast()) < expectedMs(order.getFirst())) order.addFirst(order.removeLast());
        return order;
    }

    private Optional<Long> knownMs(CaseFile f) { return lastMs(f).or(() -> recorded.ms(f)); }

    private long expectedMs(CaseFile f) { return knownMs(f).orElse(Long.MAX_VALUE); }

    /** How long these take, one after the other; one that is not known counts as ten seconds. */
    long sumMs(List<CaseFile> cases) { return cases.stream().mapToLong(f -> knownMs(f).orElse(UNKNOWN_MS)).sum(); }

    /** How long it took when it last came to its end. */
    Optional<Long> lastMs(CaseFile f) { return Optional.ofNullable(before.get(f.name())).map(Past::durationMs); }

    /** How many cores it has kept busy on this target, on average. The recorded times only hold for the default servers. */
    Optional<Double> cores(String name) {
        Past past = before.get(name);
        if (past != null && past.cpuMs() != null) return cores(past.cpuMs(), past.durationMs());
        return cores(recordedCpu.ms().get(name), recorded.ms().get(name)).filter(_ -> target.equals(TestedSystem.REFERENCE));
    }

    private static Optional<Double> cores(Long cpuMs, Long durationMs) {
        return cpuMs == null || durationMs == null ? Optional.empty() : Optional.of((double) cpuMs / Math.max(1, durationMs));
    }

    /** Those whose last verdict was bad, and those that never came to one. */
    List<CaseFile> notGoodYet(List<CaseFile> selected) { return selected.stream().filter(f -> verdicts(f).isEmpty() || !verdicts(f).getLast().good()).toList(); }

    /** The last ten at most, the newest last. */
    List<Verdict> verdicts(CaseFile f) { return before.containsKey(f.name()) ? before.get(f.name()).verdicts() : List.of(); }

    /** The failing checks of a case; null if it last ran on another server, such as one of {@code --at}. */
    List<String> failing(Result now) {
        Past past = before.get(now.name());
        return past != null && now.target().equals(past.target()) ? past.failing() : null;
    }

    /** Whatever fails here costs speed, and {@code --failed} its memory; it is no reason to fail the run. */
    @Override public void runEnded(RunResult result) {
        Map<String, Past> all = read(file); // a run beside this one may have written meanwhile
        result.cases().forEach(o -> all.merge(o.name(), past(o), PastRuns::joined));
        ResultFile.tryReplace(file, Json.indented(all));
    }

    /** A case that broke off or never began says nothing about the time it needs. */
    private static Past past(CaseOutcome o) {
        boolean whole = o.verdict() != Verdict.ERROR && o.verdict() != Verdict.SKIP;
        return new Past(whole ? o.result().durationMs() : null, whole && o.cpuMs() > 0 ? o.cpuMs() : null,
            List.of(o.verdict()), o.failing(), o.result().target());
    }

    private static Past joined(Past old, Past fresh) {
        List<Verdict> verdicts = new ArrayList<>(old.verdicts());
        verdicts.addAll(fresh.verdicts());
        Past timed = fresh.durationMs() != null ? fresh : old;
        return new Past(timed.durationMs(), timed.cpuMs(),
            verdicts.subList(Math.max(0, verdicts.size() - VERDICTS_KEPT), verdicts.size()),
            fresh.failing(), fresh.target());
    }
}
