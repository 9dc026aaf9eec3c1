package hunt.simulated.command;

import hunt.finding.Rate;
import hunt.simulated.site.SavedRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;
import kit.text.Json;
import org.apache.commons.lang3.ObjectUtils;
import simulation.threads.ThreadPlan;

/**
 * The file {@code N-command.json}: a failed run of {@code casebook simulate}.
 *
 * @param program the {@linkplain TestProgram#name name} of the one that failed
 * @param rate how often drawn seeds showed this failure
 * @param run has the command, the trace and the inputs
 */
public record SavedCommand(
        int version,
        String folder,
        long timeoutSeconds,
        String program,
        String failure,
        Rate rate,
        ThreadPlan plan,
        SavedRun run) {
    static final int VERSION = 1;
    static final String SUFFIX = "-command.json";

    /** Those that a path names: one file, or those of a run's folder. */
    public static List<SavedCommand> allIn(Path path) {
        return Stream.of(List.of(path), Leftovers.entries(path), Leftovers.entries(path.resolve(CommandHunt.NAME)))
                .flatMap(List::stream)
                .filter(file -> file.toString().endsWith(SUFFIX) && Files.isRegularFile(file))
                .sorted()
                .map(SavedCommand::read)
                .toList();
    }

    private static SavedCommand read(Path file) {
        SavedCommand saved = Unchecked.orElse(null, () -> Json.MAPPER.readValue(file.toFile(), SavedCommand.class));
        if (saved == null
                || saved.version != VERSION
                || ObjectUtils.anyNull(saved.folder, saved.rate, saved.plan, saved.run))
            throw new UsageError(CommandText.path(file) + " is damaged, or of a newer release");
        return saved;
    }
}
