package kit.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.TextFile;
import kit.Unchecked;

/** Supplies the data that {@code why} needs for a case that ran without the runner, and so wrote no reports. */
public record LoneRun(Path caseFile, String again) {
    private static final String FILE = ".alone";

    void write(Path caseFolder) {
        Unchecked.quietly(() -> Files.write(caseFolder.resolve(FILE), List.of(caseFile.toString(), again)));
    }

    public static Optional<LoneRun> read(Path caseFolder) {
        return Optional.of(TextFile.orEmpty(caseFolder.resolve(FILE)).lines().toList())
                .filter(lines -> lines.size() > 1)
                .map(lines -> new LoneRun(Path.of(lines.getFirst()), lines.get(1)));
    }
}
