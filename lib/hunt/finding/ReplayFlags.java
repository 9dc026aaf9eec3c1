package hunt.finding;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kit.SimulationOptions;

/** Edits the flags of a hunt for its replays. */
public record ReplayFlags(List<String> words) {
    public Optional<String> value(String flag) {
        int index = words.indexOf(flag);
        return index < 0 ? Optional.empty() : words.stream().skip(index + 1L).findFirst();
    }

    /** The user's case, driver and binary, where they are named by relative paths. The case is the first word. */
    public List<Path> relativeFiles() {
        return Stream.of(
                        words.stream().limit(1).filter(word -> word.endsWith(".java")),
                        value("--driver").stream(),
                        value("--binary").filter(word -> word.contains("/")).stream())
                .flatMap(names -> names.map(Path::of))
                .filter(path -> !path.isAbsolute())
                .toList();
    }

    public boolean simulates() {
        return words.contains(SimulationOptions.SIMULATE);
    }

    public ReplayFlags without(Collection<String> flags) {
        List<String> left = new ArrayList<>();
        boolean dropping = false;
        for (String word : words) {
            if (word.startsWith("--")) dropping = flags.contains(word);
            if (!dropping) left.add(word);
        }
        return new ReplayFlags(left);
    }

    /** The given flags replace those of the same name. */
    public ReplayFlags with(List<String> given) {
        List<String> others = given.stream()
                .flatMap(word -> word.startsWith("--") ? Stream.of(word.split("=", 2)) : Stream.of(word))
                .toList();
        return new ReplayFlags(
                Stream.concat(without(others).words.stream(), others.stream()).toList());
    }

    public ReplayFlags map(String flag, UnaryOperator<String> change) {
        return value(flag)
                .map(value -> with(List.of(flag, change.apply(value))))
                .orElse(this);
    }
}
