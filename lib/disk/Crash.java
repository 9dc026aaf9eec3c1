package disk;

import java.util.List;

/**
 * The unsynced changes that survive a crash of one {@link Disk}.
 *
 * @param commit the {@link Disk#step} after which the journal last committed by itself, or {@link #NO_COMMIT}
 * @param names the entries that survive without a commit, under rules without a journal
 * @param writeBacks for a kill within a write, the pages that this has filled
 */
public record Crash(CrashKind kind, long commit, List<Name> names, List<WriteBack> writeBacks) {
    public static final long NO_COMMIT = -1;
    public static final Crash KILL = new Crash(CrashKind.KILL, NO_COMMIT, List.of(), List.of());
    public static final Crash POWER_LOSS = new Crash(CrashKind.POWER_LOSS, NO_COMMIT, List.of(), List.of());

    public Crash {
        names = List.copyOf(names);
        writeBacks = List.copyOf(writeBacks);
    }

    /** Whether it is a kill that has ended the latest write early. */
    public boolean isWithinWrite() {
        return kind == CrashKind.KILL && !writeBacks.isEmpty();
    }

    /** Whether names survive one by one, and each file's write-back brings its own size and blocks. */
    boolean isPiecemeal(Rules rules) {
        return commit == NO_COMMIT && !rules.hasJournal();
    }
}
