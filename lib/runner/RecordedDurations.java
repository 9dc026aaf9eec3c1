package runner;

import com.fasterxml.jackson.core.type.TypeReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import kit.Repository;
import kit.Unchecked;
import kit.Verdict;
import kit.text.Json;
import kit.text.ResultFile;

/**
 * {@code expected/durations.json}: how long each case takes, in ms, as {@code --record-durations} wrote it. It belongs to the
 * checkout, so that all machines of a sharded run cut the cases in the same way; only the proportions matter.
 * {@code expected/cpu-times.json} has their CPU times in the same form.
 */
record RecordedDurations(Map<String, Long> ms) {
    private static final String DURATIONS = "expected/durations.json";
    private static final String CPU_TIMES = "expected/cpu-times.json";

    static RecordedDurations of(Repository repository) { return read(repository.root().resolve(DURATIONS)); }

    static RecordedDurations ofCpu(Repository repository) { return read(repository.root().resolve(CPU_TIMES)); }

    private static RecordedDurations read(Path file) {
        if (!Files.exists(file)) return new RecordedDurations(new TreeMap<>());
        return Unchecked.get("cannot read " + file, () -> new RecordedDurations(Json.MAPPER.readValue(file.toFile(), new TypeReference<TreeMap<String, Long>>() {})));
    }

    Optional<Long> ms(CaseFile f) { return Optional.ofNullable(ms.get(f.name())); }

    /** What a case counts of which nothing is recorded: as much as the average one. */
    long averageMs() { return Math.max(1, (long) ms.values().stream().mapToLong(Long::longValue).average().orElse(1)); }

    /** Writes the times of this run's good cases over what was known; cases that are gone go. */
    static RunListener recorder(Repository repository) {
        return new RunListener() {
            @Override public void runEnded(RunResult result) {
                record(DURATIONS, result, o -> o.result().durationMs());
                record(CPU_TIMES, result, CaseOutcome::cpuMs);
            }

            private void record(String name, RunResult result, ToLongFunction<CaseOutcome> ms) {
                Path file = repository.root().resolve(name);
                Map<String, Long> all = new TreeMap<>(read(file).ms());
                all.keySet().retainAll(CaseFile.all(repository).stream().map(CaseFile::name).toList());
                result.cases().stream().filter(o -> o.good() && o.verdict() != Verdict.SKIP)
                    .forEach(o -> all.put(o.name(), ms.applyAsLong(o)));
                Unchecked.run("cannot write " + file, () -> ResultFile.replace(file, Json.indented(all)));
            }
        };
    }
}
