package runner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.Digests;
import kit.Leftovers;
import kit.Repository;

/**
 * The class cache that tests start run_all with, since they do it a hundred times. It is made by whoever is the first to need it with this class path;
 * others go without until it is there, and so do all where none can be made, as of classes in folders.
 */
public final class RunAllImage {
    private static final Path FOLDER = Repository.find()
            .cache()
            .resolve("synthetic/run_all")
            .resolve(Digests.sha256((System.getProperty("java.class.path") + Runtime.version())
                            .getBytes(StandardCharsets.UTF_8))
                    .substring(0, 16));
    private static final Duration LIMIT = Duration.ofMinutes(10); // it takes seconds, unless others need the processors

    private RunAllImage() {}

    /** For the JVM of a {@link RunAllProcess}. */
    public static List<String> options() throws IOException, InterruptedException {
        Path image = FOLDER.resolve("run_all.aot");
        Files.createDirectories(FOLDER);
        if (FOLDER.resolve("tried").toFile().createNewFile()) {
            forgetOthers();
            train(image);
        }
        return Files.exists(image)
                ? List.of(
                        "-XX:AOTCache=" + image,
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-AOTReplayTraining",
                        "-Xlog:disable")
                : List.of();
    }

    /** Each edit of lib/ or a test leaves one of 40 MB. */
    private static void forgetOthers() throws IOException {
        try (var all = Files.list(FOLDER.getParent())) {
            all.filter(folder -> !folder.equals(FOLDER)).forEach(Leftovers::deleteTree);
        }
    }

    /** A run with a good case, a bad one and one that is no Java has most of what other runs need. */
    private static void train(Path image) throws IOException, InterruptedException {
        Path fresh = FOLDER.resolve("training.aot");
        try (var repository = new SyntheticRepository()
                .with("001_passes", "", "c.check(\"it.holds\", 1, is(1));")
                .with("002_fails", "", "c.check(\"it.holds\", 2, is(1));")
                .with("003_is_no_java", "", "int x = y;")) {
            Process run =
                    repository.java(List.of("-XX:AOTCacheOutput=" + fresh), Map.of(), RunAllProcess.class.getName());
            if (!run.waitFor(LIMIT)) run.destroyForcibly().waitFor();
            else if (Files.exists(fresh)) Files.move(fresh, image, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
