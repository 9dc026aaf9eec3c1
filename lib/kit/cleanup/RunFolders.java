package kit.cleanup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.TextFile;
import kit.Unchecked;

/**
 * The folders {@code runs/<time>/}: each new one comes after all others by its name, and the oldest go.
 * Other tools use the same names, so only folders with our marker or our contents count.
 */
public final class RunFolders {
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");
    private static final int STAMP_LENGTH = 15;
    private static final Pattern NAME = Pattern.compile("\\d{8}-\\d{6}(-\\d+)?");
    private static final int KEPT = 30;
    private static final String LATEST = "latest";
    private static final String MARKER = ".casebook-run";
    /** Marks a run with {@code --keep-artifacts}. */
    private static final String KEEP = ".keep";
    /** Locked while its run goes on. */
    private static final String HELD = ".held";

    private static final String FAILED = ".failed";
    private static final Duration FAILURES_KEPT = Duration.ofDays(1);

    private static FileChannel held;

    static {
        CommandEnd.thenForget(() -> Unchecked.run(RunFolders::letGo));
    }

    private RunFolders() {}

    public static Path begin(Path runs) {
        return Unchecked.get("cannot make a folder below " + runs, () -> {
            Path run = newest(Files.createDirectories(runs));
            hold(run);
            Files.createFile(run.resolve(MARKER));
            pointLatest(runs, run);
            Thread.ofPlatform().daemon().name("prune-runs").start(() -> prune(runs));
            return run;
        });
    }

    /** Later than the last one, also when the clock was set back, or that of another container is ahead. */
    private static Path newest(Path runs) throws IOException {
        LocalDateTime time = LocalDateTime.now().truncatedTo(ChronoUnit.SECONDS);
        String now = time.format(STAMP);
        for (Path run : Leftovers.entries(runs)) {
            if (run.getFileName().toString().compareTo(now) < 0 || !isRun(run)) continue;
            LocalDateTime taken =
                    LocalDateTime.parse(run.getFileName().toString().substring(0, STAMP_LENGTH), STAMP);
            if (!time.isAfter(taken)) time = taken.plusSeconds(1);
        }
        for (; ; time = time.plusSeconds(1)) {
            try {
                return Files.createDirectory(runs.resolve(time.format(STAMP)));
            } catch (FileAlreadyExistsException e) {
                // another run began at this moment
            }
        }
    }

    public static List<Path> all(Path runs) {
        return Leftovers.entries(runs).stream().filter(RunFolders::isRun).toList();
    }

    private static boolean isRun(Path entry) {
        return NAME.matcher(entry.getFileName().toString()).matches() && !Files.isSymbolicLink(entry) && isOurs(entry);
    }

    private static boolean isOurs(Path run) {
        return isMarked(run) || new EarlierRun(run).isRun();
    }

    private static boolean isMarked(Path run) {
        return Files.exists(run.resolve(MARKER));
    }

    /** Until this process ends or begins another run, no other process takes this one for old. */
    private static synchronized void hold(Path run) throws IOException {
        letGo();
        held = FileChannel.open(run.resolve(HELD), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        Unchecked.quietly(held::tryLock); // some file systems have no locks
    }

    private static synchronized void letGo() throws IOException {
        if (held != null) held.close();
        held = null;
    }

    private static boolean isHeld(Path run) {
        try (var file = FileChannel.open(run.resolve(HELD), StandardOpenOption.WRITE);
                var lock = file.tryLock()) {
            return lock == null;
        } catch (OverlappingFileLockException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void pointLatest(Path runs, Path run) throws IOException {
        Path latest = runs.resolve(LATEST);
        if (isReplaceable(latest, () -> Files.readSymbolicLink(latest).toString()) && link(latest, run)) return;
        Path text = runs.resolve(LATEST + ".txt");
        if (isReplaceable(text, () -> TextFile.of(text)))
            Files.writeString(text, run.getFileName().toString());
    }

    /** Whether this pointer is missing, or names a run of ours, which may have been deleted. */
    private static boolean isReplaceable(Path pointer, Callable<String> target) {
        if (!Files.exists(pointer, NOFOLLOW_LINKS)) return true;
        String name = Unchecked.orElse("", target::call);
        if (!NAME.matcher(name).matches()) return false;
        Path run = pointer.resolveSibling(name);
        return !Files.exists(run) || isOurs(run);
    }

    private static boolean link(Path latest, Path run) throws IOException {
        Path fresh = latest.resolveSibling(".latest-" + run.getFileName());
        try {
            Files.createSymbolicLink(fresh, run.getFileName());
            Files.move(fresh, latest, ATOMIC_MOVE, REPLACE_EXISTING);
            return true;
        } catch (UnsupportedOperationException | FileSystemException e) {
            // no links on this file system, or no right to make one
            Files.deleteIfExists(fresh);
            return false;
        }
    }

    /** Lets {@code runs/latest} in a path stand for our newest run, also where another tool owns that name. */
    public static Path resolveLatest(Path path) {
        for (Path latest = path; latest != null; latest = latest.getParent()) {
            if (!latest.endsWith(LATEST) || latest.getParent() == null) continue;
            if (isOurs(latest) || (!latest.equals(path) && Files.exists(path))) return path;
            Path below = latest.relativize(path);
            return all(latest.getParent()).stream()
                    .max(Path::compareTo)
                    .map(run -> run.resolve(below))
                    .orElse(path);
        }
        return path;
    }

    /** Exempts a run from pruning. The folder is that of the run, or of one of its rounds or retries. */
    public static void keep(Path folder) {
        runOf(folder).ifPresent(run -> Unchecked.run(() -> Files.writeString(run.resolve(KEEP), "")));
    }

    /** The run that this folder is, or lies in. */
    public static Optional<Path> runOf(Path folder) {
        return Stream.iterate(folder, Objects::nonNull, Path::getParent)
                .filter(RunFolders::isMarked)
                .findFirst();
    }

    private static boolean isKept(Path run) {
        return isMarked(run) ? Files.exists(run.resolve(KEEP)) : new EarlierRun(run).keptArtifacts();
    }

    /** Beside other work: an old run that is still there when this process ends goes with the next one. */
    static void prune(Path runs) {
        all(runs).stream()
                .sorted(Comparator.reverseOrder())
                .skip(KEPT)
                .filter(run -> !isHeld(run) && !isKept(run))
                .forEach(RunFolders::remove);
    }

    /** Messages name the reports of a failed run, so these stay for a day, however many runs follow. */
    public static void markFailed(Path run) throws IOException {
        Files.writeString(run.resolve(FAILED), "");
    }

    private static void remove(Path run) {
        long failedMs = run.resolve(FAILED).toFile().lastModified();
        if (System.currentTimeMillis() - failedMs > FAILURES_KEPT.toMillis()) delete(run);
        else
            Leftovers.entries(run).stream()
                    .filter(entry -> !Files.isSymbolicLink(entry))
                    .map(entry -> entry.resolve("data"))
                    .filter(Files::isDirectory)
                    .forEach(Leftovers::deleteTree);
    }

    /** The marker goes last, so that the next run finishes a deletion that was cut short. */
    private static void delete(Path run) {
        Unchecked.quietly(() -> Files.writeString(run.resolve(MARKER), ""));
        Leftovers.entries(run).stream().filter(entry -> !entry.endsWith(MARKER)).forEach(Leftovers::deleteTree);
        Leftovers.deleteTree(run);
    }
}
