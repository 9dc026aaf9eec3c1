package crash.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Supplier;
import kit.Case;

/** Keeps a command from passing if its crash states do not cover all that it did. */
record BlindSpots(Case c, Settings settings, Surroundings surroundings) {
    /** An allowed daemon sees the real folder. Without one, a change there is the user's own, such as an edit. */
    Sandbox.Recorded watchFolder(Supplier<Sandbox.Recorded> recording) {
        if (settings.allowed.isEmpty()) return recording.get();
        Map<Path, FileTime> before = settings.folder.times();
        Sandbox.Recorded recorded = recording.get();
        settings.folder.times().entrySet().stream()
                .filter(entry -> !entry.getValue().equals(before.get(entry.getKey())))
                .map(Map.Entry::getKey)
                .max(Comparator.naturalOrder())
                .ifPresent(path -> c.untested("another process changed the real " + path
                        + " during the command; if that was an allowed daemon, start it within the command instead"));
        return recorded;
    }

    void report(Sandbox.Recorded recorded) {
        recorded.syncedOutside().stream()
                .map(Path::of)
                .filter(path -> Files.exists(path) && !surroundings.isDispensable(path))
                .findFirst()
                .ifPresent(path -> c.untested("the command synced " + path
                        + ", but no crash affects files outside the folder; keep it in the folder, or"
                        + " pass --allow if its loss does not matter"));
        boolean readsOutput = settings.shellCheck
                .filter(line -> line.contains(Printed.VARIABLE))
                .isPresent();
        if (readsOutput && recorded.printed().length() == 0)
            c.untested("the check reads $PRINTED, but the command wrote nothing to its standard output;"
                    + " to include its standard error, use sh -c 'COMMAND 2>&1'");
    }
}
