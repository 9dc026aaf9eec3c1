package compile.incremental;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A script's jar with its libraries. */
public record Build(Project project, Path jar, List<Path> libraries) {
    public List<Path> classPath() {
        return Stream.concat(Stream.of(jar), libraries.stream()).toList();
    }

    /**
     * An id that stays the same while only method bodies and resources change, so that code which was compiled against
     * an earlier jar stays valid. Empty for a jar that is not one of our builds.
     */
    public static Optional<String> apiOf(Path jar) {
        try {
            return Files.exists(apiFile(jar)) ? Optional.of(BuildCache.read(apiFile(jar))) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static Path apiFile(Path jar) {
        return Path.of(jar + ".api-id");
    }
}
