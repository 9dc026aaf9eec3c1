package common.raft;

import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The settings of one member.
 *
 * @param snapshotEntries a snapshot replaces the log once that has so many entries, or a few megabytes
 * @param syncsSnapshots false only for a seeded defect
 * @param onFailure must end the member: a write or an fsync has failed, or one of its threads has died
 */
public record Settings(
        String id,
        Path folder,
        Timing timing,
        long snapshotEntries,
        boolean syncsSnapshots,
        Consumer<Throwable> onFailure) {}
