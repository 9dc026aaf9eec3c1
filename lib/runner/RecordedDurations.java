package runner;

import com.fasterxml.jackson.core.type.TypeReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kit.Repository;
import kit.Unchecked;
import kit.Verdict;
import kit.text.Json;
import kit.text.ResultFile;

/**
 * {@code expected/durations.json}: how long each case takes, in ms, as {@code --record-durations} wrote it. It belongs to the
 * checkout, so that all machines of a sharded run cut the cases in the same way; only the proportions matter.
 */
record RecordedDurations(Map<String, Long> ms) {
    static RecordedDurations of(Repository repository) {
        Path file = file(repository);
        if (!Files.exists(file)) return new RecordedDurations(new TreeMap<>());
        return Unchecked.get("cannot read " + file, () -> new RecordedDurations(Json.MAPPER.readValue(file.toFile(), new TypeReference<TreeMap<String, Long>>() {})));
    }

    private static Path file(Repository repository) { return repository.root().resolve("expected/durations.json"); }

    Optional<Long> ms(CaseFile f) { return Optional.ofNullable(ms.get(f.name())); }

    /** What a case counts of which nothing is recorded: as much as the average one. */
    long averageMs() { return Math.max(1, (long) ms.values().stream().mapToLong(Long::longValue).average().orElse(1)); }

    /** Writes the times of this run's good cases over what was known; cases that are gone go. */
    static RunListener recorder(Repository repository) {
        return new RunListener() {
            @Override public void runEnded(RunResult result) {
                Map<String, Long> all = new TreeMap<>(of(repository).ms());
                all.keySet().retainAll(CaseFile.all(repository).stream().map(CaseFile::name).toList());
                result.cases().stream().filter(o -> o.good() && o.verdict() != Verdict.SKIP).forEach(o -> all.put(o.name(), o.result().durationMs()));
                Unchecked.run("cannot write " + file(repository),
                    () -> ResultFile.replace(file(repository), Json.indented(all)));
            }
        };
    }
}
