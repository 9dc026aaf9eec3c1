package benchmark;

import benchmark.HuntResult.Status;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import kit.Unchecked;
import kit.UsageError;
import kit.text.Json;
import kit.text.ResultFile;

/** The results of one score, with a file for each trial, so that runs can be resumed and shards merged. */
final class SavedResults {
    private static final String ADVICE = "; one score cannot mix them, so use another folder with --results";

    private record Saved(Conditions conditions, List<String> selection, HuntResult result) {}

    private final Map<Trial, HuntResult> results = new HashMap<>();
    private Optional<Conditions> conditions = Optional.empty();

    static SavedResults read(List<Path> folders, List<Release> releases) {
        var all = new SavedResults();
        for (Path folder : folders)
            for (Release release : releases)
                // the first result gives the number of seeds
                for (int seed = 1; seed <= all.seeds(); seed++) all.merge(new Trial(release, seed), folder);
        return all;
    }

    private static Path file(Path folder, Trial trial) {
        return folder.resolve(trial.name() + ".json");
    }

    private void merge(Trial trial, Path folder) {
        Path file = file(folder, trial);
        if (!Files.exists(file)) return;
        Release release = trial.release();
        Saved saved = parse(file);
        require(saved.conditions(), file.toString());
        HuntResult earlier = of(trial);
        if (saved.result().status().wasHunted()) {
            if (!saved.selection().equals(release.selection()))
                throw new UsageError(
                        file + " is from the hunt " + saved.selection() + ", not " + release.selection() + ADVICE);
            if (earlier.status().wasHunted() && !earlier.equals(saved.result()))
                throw new UsageError(file + " is a second result for " + trial.name() + "; a score has only one");
        }
        if (!earlier.status().wasHunted()) results.put(trial, saved.result());
    }

    private static Saved parse(Path file) {
        ObjectReader reader =
                Json.MAPPER.readerFor(Saved.class).with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
        Saved saved = Unchecked.orElse(null, () -> reader.readValue(file.toFile()));
        if (saved == null)
            throw new UsageError(file + " is not a readable result; delete it to hunt that release again");
        return saved;
    }

    /** Refuses conditions that differ from those seen so far. */
    void require(Conditions given, String source) {
        if (conditions.isPresent() && !conditions.get().equals(given))
            throw new UsageError(source + " has " + given.describe() + ", but earlier results have "
                    + conditions.get().describe() + ADVICE);
        conditions = Optional.of(given);
    }

    void save(Path folder, Trial trial, HuntResult result) {
        var saved = new Saved(conditions.orElseThrow(), trial.release().selection(), result);
        ResultFile.keep(file(folder, trial), Json.indented(saved));
        results.put(trial, result);
    }

    int seeds() {
        return conditions.map(Conditions::seeds).orElse(1);
    }

    List<Trial> trials(Release release) {
        return IntStream.rangeClosed(1, seeds())
                .mapToObj(seed -> new Trial(release, seed))
                .toList();
    }

    HuntResult of(Trial trial) {
        return results.getOrDefault(trial, HuntResult.notRun(Status.PENDING, ""));
    }

    Optional<Conditions> conditions() {
        return conditions;
    }
}
