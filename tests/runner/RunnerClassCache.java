package runner;

import cluster.ClassCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kit.ChildProcess;
import kit.Digests;
import kit.Leftovers;
import kit.Repository;
import kit.Unchecked;
import kit.os.ClassPath;

/** The class cache of the runners and workers that tests start. It halves the CPU time of each of these starts. */
final class RunnerClassCache {
    /** The cache holds the classes that so many runs have loaded. */
    private static final int TRAINING_RUNS = 12;
    /** A JVM rejects a cache that was written with other module options. Workers have this one. */
    private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

    private static final Path FOLDER = Repository.find()
            .cache()
            .resolve("synthetic/run_all")
            .resolve(Digests.sha256((ClassPath.OWN + Runtime.version()).getBytes(StandardCharsets.UTF_8)));

    /** It exists once the training runs are done. */
    static final Path FILE = FOLDER.resolve("runner.jsa");

    private RunnerClassCache() {}

    /** For one JVM with the class path of the tests. */
    static List<String> options() {
        Unchecked.run(RunnerClassCache::createFolder);
        var cache = new ClassCache(FILE);
        List<String> options = new ArrayList<>(List.of(NATIVE_ACCESS, "-Dcasebook.image=" + cache.file()));
        List<String> program = ChildProcess.java(NATIVE_ACCESS, "-cp", ClassPath.OWN, RunAllProcess.class.getName());
        options.addAll(Unchecked.get(() -> cache.use(program, TRAINING_RUNS)));
        return options;
    }

    /** Removes the caches of earlier builds, since each edit would leave another one. */
    private static void createFolder() throws IOException {
        if (Files.exists(FOLDER)) return;
        Files.createDirectories(FOLDER);
        Leftovers.entries(FOLDER.getParent()).stream()
                .filter(other -> !other.equals(FOLDER))
                .forEach(Leftovers::deleteTree);
    }
}
