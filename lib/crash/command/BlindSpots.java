package crash.command;

import java.nio.file.Files;
import java.nio.file.Path;
import kit.Case;

/** Keeps a command from passing if its crash states do not cover all that it did. */
record BlindSpots(Case c, Settings settings, Surroundings surroundings) {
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
