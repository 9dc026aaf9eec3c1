package crash.command;

import disk.CrashKind;
import disk.Rules;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import kit.UsageError;

/** The choices of one {@code crash.CrashTest}, which documents and sets them. */
public final class Settings {
    static final List<String> ALL_FAULTS = List.of("kill", "power-loss", "torn-write");
    static final String DEFAULT_DISK = "ext4";

    final List<String> allowed = new ArrayList<>();

    public final SourceFolder folder;
    public Optional<String> shellCheck = Optional.empty();
    public Optional<FolderCheck> javaCheck = Optional.empty();
    public Optional<String> recovery = Optional.empty();
    public List<String> faults = ALL_FAULTS;
    public String disk = DEFAULT_DISK;
    public Duration timeLimit = Duration.ofMinutes(1);
    public Duration overtime = Duration.ZERO;
    public Optional<Duration> checkTimeout = Optional.empty();
    public OptionalInt states = OptionalInt.empty();
    public int jobs = 1;
    public boolean keepsGoing;

    public Settings(SourceFolder folder) {
        this.folder = folder;
    }

    Duration longestSearch() {
        return timeLimit.plus(overtime);
    }

    /** Paths become absolute, since a reproducer may run in another directory. */
    public void allow(String place) {
        if (place.isBlank()) throw new UsageError("an allowed path or port is empty");
        allowed.add(
                place.matches("\\d+|pid:\\d+|@.*")
                        ? place
                        : SourceFolder.resolved(Path.of(place)).toString());
    }

    public boolean hasCheck() {
        return shellCheck.isPresent() || javaCheck.isPresent();
    }

    void validate() {
        folder.requireRoomOutside();
        if (kinds().isEmpty()) throw new UsageError("choose at least one of the faults " + ALL_FAULTS);
        if (shellCheck.filter(String::isBlank).isPresent()) throw new UsageError("the check is empty");
        if (recovery.isPresent() && !hasCheck()) throw new UsageError("a recovery needs a check");
        if (jobs < 1) throw new UsageError("the number of jobs must be at least 1");
        if (states.orElse(1) < 1) throw new UsageError("the number of states must be at least 1");
        if (!checkTimeout.map(Duration::isPositive).orElse(true))
            throw new UsageError("the check's timeout must be positive");
    }

    Set<CrashKind> kinds() {
        for (String fault : faults)
            if (!ALL_FAULTS.contains(fault))
                throw new UsageError("no fault " + fault + "; use " + String.join(", ", ALL_FAULTS));
        Set<CrashKind> kinds = EnumSet.noneOf(CrashKind.class);
        Stream.of(CrashKind.values())
                .filter(kind -> faults.contains(kind.fault()))
                .forEach(kinds::add);
        return kinds;
    }

    Rules rules() {
        return switch (disk) {
            case DEFAULT_DISK -> Rules.EXT4;
            case "noauto_da_alloc" -> Rules.NO_AUTO_DA_ALLOC;
            case "posix" -> Rules.POSIX;
            default -> throw new UsageError("no disk " + disk + "; use ext4, noauto_da_alloc or posix");
        };
    }
}
