package compile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import kit.Leftovers;
import org.apache.commons.lang3.function.FailableConsumer;

/** A folder that takes seconds to make, so that one run makes it for all later ones. It is there whole, or not at all. */
public final class KeptFolder {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private KeptFolder() {}

    /** Returns the folder, made now if it was not there. @param making is given a path where nothing is yet */
    public static Path of(Path folder, FailableConsumer<Path, IOException> making) throws IOException {
        if (Files.exists(folder)) return folder;
        String name = folder.getFileName().toString();
        try (var _ = FileGuard.hold(folder.resolveSibling(name + ".lock"), LIMIT, "makes " + name)) {
            if (Files.exists(folder)) return folder; // by a run beside this one
            Path fresh = folder.resolveSibling(name + ".part");
            Leftovers.deleteTree(fresh);
            making.accept(fresh);
            return Files.move(fresh, folder, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
