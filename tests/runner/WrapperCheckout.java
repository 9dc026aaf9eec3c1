package runner;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kit.Leftovers;
import kit.Repository;

/** A folder with a copy of the wrapper and a library of one word, and nothing else of the collection. */
record WrapperCheckout(Path root, Map<String, String> places) {
    /** For what JBang compiles: its compiler, a JVM for each jar, computes for 1.1 s then, and else for 1.6. A script that the kit starts cannot have this line. */
    static final String QUICK_COMPILER = "//JAVAC_OPTIONS -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC\n";

    /** The folder of the scripts that the wrapper sources. */
    static final String SHELL_FILES = "lib/runner/wrapper";

    private static final int LIMIT_SECONDS = 120;

    /** JBang keeps its things where it does for everybody. */
    static WrapperCheckout in(Path root) throws IOException {
        return in(root, Map.of());
    }

    /** JBang has places of such tests alone: while it builds in the usual ones, which takes these tests half a minute in all, no other test can build a server. */
    static WrapperCheckout apart(Path root) throws IOException {
        Path own = Repository.find().cache().resolve("wrapper");
        return in(
                root,
                Map.of(
                        "JBANG_BOOT_DIR",
                        own.resolve("boot").toString(),
                        "JBANG_CACHE_DIR",
                        own.resolve("jbang").toString()));
    }

    private static WrapperCheckout in(Path root, Map<String, String> places) throws IOException {
        copy(SHELL_FILES, root);
        Files.copy(
                Repository.find().root().resolve("jbang"), root.resolve("jbang"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(root.resolve("jbang.properties"), "run.cds=true\nrun.runtimeoption=-Xlog:disable\n");
        return new WrapperCheckout(root, places);
    }

    /** Copies a folder of the real checkout to the same place below the root. */
    static void copy(String folder, Path root) throws IOException {
        Path from = Repository.find().root().resolve(folder);
        for (String file : Leftovers.below(from)) {
            Path copy = root.resolve(folder).resolve(file);
            Files.createDirectories(copy.getParent());
            Files.copy(from.resolve(file), copy);
        }
    }

    void write(String file, String text) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve(file).getParent())
                        .resolve(Path.of(file).getFileName()),
                text);
    }

    /** What the wrapper says on standard output, given these arguments and variables; an empty value takes a variable away. */
    String said(Map<String, String> environment, String... arguments) throws IOException, InterruptedException {
        Process process = start(environment, arguments);
        String said = new String(process.getInputStream().readAllBytes()).strip();
        if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS))
            throw new AssertionError("still running after " + LIMIT_SECONDS + " s; it said: " + said);
        return said;
    }

    /** Without a jbang on the PATH, which the wrapper would prefer. */
    Process start(Map<String, String> environment, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("./jbang"));
        command.addAll(Arrays.asList(arguments));
        var builder =
                new ProcessBuilder(command).directory(root.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment()
                .compute(
                        "PATH",
                        (name, path) -> Arrays.stream(path.split(File.pathSeparator))
                                .filter(d -> !Files.exists(Path.of(d, "jbang")))
                                .collect(Collectors.joining(File.pathSeparator)));
        builder.environment().putAll(places);
        environment.forEach((name, value) -> {
            if (value.isEmpty()) builder.environment().remove(name);
            else builder.environment().put(name, value);
        });
        return builder.start();
    }

    /** What the wrapper keeps to start this script, or the kit, the next time. */
    Path kept(String name) throws IOException {
        try (var all = Files.list(root.resolve(".cache/start"))) {
            return all.filter(f -> f.toString().endsWith(name)).findFirst().orElse(root.resolve("none"));
        }
    }
}
