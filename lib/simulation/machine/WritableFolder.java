package simulation.machine;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A part of a sandbox in which programs may write.
 *
 * @param changes the outer path of all that they have written there
 * @param overlaid the folder whose outer files also show in it
 */
record WritableFolder(Path changes, Optional<Path> overlaid) {
    /** The outer path of the folder as programs see it. */
    Path shownIn(Sandbox sandbox) {
        return overlaid.map(sandbox::outerPath).orElse(changes);
    }
}
