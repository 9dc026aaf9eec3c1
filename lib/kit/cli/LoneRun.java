package kit.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.TextFile;
import kit.Unchecked;

/** What {@code why} needs beside the result of a case that was started alone, and so has written no reports. */
public record LoneRun(Path caseFile, String again) {
    private static final String FILE = ".alone";

    void write(Path caseFolder) {
        Unchecked.quietly(() -> Files.write(caseFolder.resolve(FILE), List.of(caseFile.toString(), again)));
    }

    public static Optional<LoneRun> read(Path caseFolder) {
        return Optional.of(Unchecked.orElse(List.<String>of(), () -> TextFile.lines(caseFolder.resolve(FILE))))
                .filter(lines -> lines.size() > 1)
                .map(lines -> new LoneRun(Path.of(lines.getFirst()), lines.get(1)));
    }
}
