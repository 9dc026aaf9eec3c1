package systems.own;

import cluster.ClassCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
import kit.Repository;
import kit.Unchecked;
import kit.os.ClassPath;
import kit.simulated.Simulator;

/**
 * The class path of a Java driver's server. Those of bundled drivers get a {@link ClassCache}, which covers only the
 * jars at the start of a class path. A user's server starts just as its driver says.
 */
final class DriverClassPath {
    private static final int STARTS_BEFORE_CACHE = 6;

    private DriverClassPath() {}

    /** Takes the folder of the driver's classes, followed by its libraries. */
    static String of(Path driver, List<Path> classes, Repository repository) {
        boolean isBundled =
                driver.toAbsolutePath().normalize().startsWith(repository.root().resolve("drivers"));
        return isBundled && !Simulator.isInside()
                ? ClassPath.of(classes.subList(1, classes.size()), classes.subList(0, 1))
                : ClassPath.of(classes);
    }

    /** The JVM options for one start of the server. */
    static List<String> cacheOptions(OwnServer<?> driver, Repository repository) {
        List<Path> jars = ClassPath.paths(driver.libraries()).stream()
                .takeWhile(Files::isRegularFile)
                .toList();
        if (jars.isEmpty() || driver.libraries().equals(ClassPath.OWN)) return List.of();
        List<String> program = ChildProcess.java("-cp", ClassPath.of(jars), driver.name());
        return Unchecked.orElse(
                List.of(),
                () -> ClassCache.ofJars(jars, repository.cache().resolve("servers"))
                        .use(program, STARTS_BEFORE_CACHE));
    }
}
