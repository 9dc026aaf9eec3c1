package hunt.finding;

import crash.report.FindingFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;

/** Resolves the FINDING argument of a command. */
public final class FindingFile {
    public static final String FORMS = "a finding.json, its folder, or its found_NAME.java";

    private FindingFile() {}

    /** A folder stands for its first finding. */
    public static SavedFinding read(Path path) {
        if (Files.isRegularFile(path.resolve("printed")))
            throw new UsageError(CommandText.path(path) + " is a state that the command crash has saved. Check it by "
                    + CommandText.command("crash --replay "
                            + CommandText.quoted(CommandText.path(path).toString()))
                    + ", with the same --folder and --check");
        return find(path)
                .orElseThrow(() -> new UsageError(CommandText.path(path)
                        + " has no finding.json. A failing replay writes one into its folder below runs/latest"));
    }

    private static Optional<SavedFinding> find(Path path) {
        if (!Files.exists(path)) throw new UsageError(CommandText.path(path) + ": no such file or folder");
        if (path.toString().endsWith(".zip") && Files.isRegularFile(path))
            throw new UsageError(CommandText.path(path) + ": unpack it, and follow its README.md");
        if (path.toString().endsWith(".json")) return Optional.of(SavedFinding.read(path));
        if (new SavedState(path).exists()) return new SavedState(path).finding();
        return SavedFinding.allIn(folderOf(path)).stream()
                .filter(it -> Files.isDirectory(path)
                        || path.endsWith(it.origin().foundCase())
                        || path.endsWith(it.name() + ".md"))
                .findFirst();
    }

    /** The case that replays a finding, followed by its flags. */
    public static List<String> replayArguments(Path path) {
        Path ofCommand = Files.isDirectory(path) ? path.resolve(FindingFolder.FOUND_CASE) : path;
        if (Files.exists(ofCommand) && ofCommand.getFileName().toString().matches("found_crash(_\\d+)?\\.java"))
            return List.of(folderOf(ofCommand).resolve(ofCommand.getFileName()).toString());
        if (find(path).isEmpty() && isFoundCase(path)) return List.of(path.toString());
        SavedFinding finding = read(path);
        Path folder = folderOf(path);
        var state = new SavedState(folder);
        if (state.exists())
            return new ReplayFlags(List.of(
                            finding.origin().hunt(),
                            "--schedule",
                            state.schedule().toString()))
                    .with(finding.origin().flags())
                    .words();
        Path foundCase = folder.resolve(finding.origin().foundCase());
        // a user's case may name files beside itself, which its copy in the run's folder would not find
        boolean hasOwnCase = Files.isRegularFile(Path.of(finding.origin().hunt()));
        List<String> start = isFoundCase(path) || (Files.exists(foundCase) && !hasOwnCase)
                ? List.of(foundCase.toString())
                : bySchedule(finding, folder);
        return new ReplayFlags(start).with(finding.origin().flags()).words();
    }

    private static List<String> bySchedule(SavedFinding finding, Path folder) {
        Path schedule = scheduleOf(finding, folder);
        if (!Files.exists(schedule))
            throw new UsageError(schedule + " is missing: a replay needs the whole folder of the finding");
        String seconds = String.valueOf(SavedFinding.REPLAY_SECONDS);
        return List.of(finding.origin().hunt(), "--schedule", schedule.toString(), "--timeout", seconds);
    }

    public static Path scheduleOf(SavedFinding finding, Path folder) {
        return folder.resolve(finding.name().replace("finding", "schedule") + ".json");
    }

    /** The finding beside a schedule, if a hunt has saved the schedule for it. */
    public static Optional<SavedFinding> ofSchedule(Path schedule) {
        Path folder = schedule.toAbsolutePath().getParent();
        return SavedFinding.allIn(folder).stream()
                .filter(finding -> scheduleOf(finding, folder).endsWith(schedule.getFileName()))
                .findFirst();
    }

    private static boolean isFoundCase(Path path) {
        return path.toString().endsWith(".java")
                && Unchecked.orElse("", () -> TextFile.of(path)).contains("Replay.on(");
    }

    /** Without links, because the replay's own run becomes {@code runs/latest}. */
    public static Path folderOf(Path path) {
        Path real = Unchecked.get(path::toRealPath);
        return CommandText.path(Files.isDirectory(real) ? real : real.getParent());
    }
}
