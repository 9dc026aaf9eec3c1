package kit;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.cli.SystemNames;
import kit.os.ClassPath;

/** Finds every {@link TestedSystem} by the folder that it is. */
public final class TestedSystems {
    private static final String FOLDER = "systems";
    private static final String CLASS = "ThisSystem";
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]*");
    /** Results and case headers name these kinds after their first products. */
    private static final Map<String, String> FOLDERS_BY_NAME = Map.of("ferrium", "kv", "kafka", "log");

    private TestedSystems() {}

    /** That of a case; empty for a case that is about none of them. */
    public static Optional<TestedSystem> of(Header header) {
        return named(header.system());
    }

    /** As {@code //SYSTEM} names it. */
    public static Optional<TestedSystem> named(String name) {
        return inFolder(FOLDERS_BY_NAME.getOrDefault(name, name))
                .filter(system -> system.name().equals(name));
    }

    private static Optional<TestedSystem> inFolder(String name) {
        if (!NAME.matcher(name).matches()) return Optional.empty();
        try {
            return Optional.of(Class.forName(FOLDER + "." + name + "." + CLASS)
                    .asSubclass(TestedSystem.class)
                    .getConstructor()
                    .newInstance());
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    FOLDER + "/" + name + "/" + CLASS + " has no public constructor without parameters", e);
        }
    }

    /** The system whose builder these lines of a case call first; that of services if there is none. */
    static String usedBy(List<String> source) {
        List<TestedSystem> all = all();
        for (String line : source)
            for (TestedSystem system : all)
                if (system.builder()
                        .filter(name -> line.matches("\\s*+(?!import |/|\\*).*\\b" + name + "[.:].*"))
                        .isPresent()) return system.name();
        return "service";
    }

    /** All, in the order of their numbers. */
    public static List<TestedSystem> all() {
        return places().stream()
                .flatMap(place -> Unchecked.get(() -> in(place)).stream())
                .distinct()
                .sorted()
                .flatMap(name -> inFolder(name).stream())
                .sorted(Comparator.comparing(s -> s.numbers().from()))
                .toList();
    }

    /** As {@link #named}, or by the name of a product; {@link UsageError} that lists them for an unknown one. */
    public static TestedSystem called(String word) {
        return all().stream()
                .filter(s -> s.name().equals(SystemNames.folder(word))
                        || s.products().contains(word))
                .findFirst()
                .orElseThrow(() -> new UsageError("no system " + word + "; choose from "
                        + all().stream()
                                .flatMap(s -> Stream.concat(
                                        Stream.of(SystemNames.documented(s.name())), s.products().stream()))
                                .toList()));
    }

    /** The kit, and what stands before it on the class path: a script's own classes, and those that a watch has compiled anew. Libraries behind it have no systems, and looking into each takes time. */
    private static List<Path> places() {
        List<Path> all = ClassPath.paths(ClassPath.OWN).stream()
                .map(Path::toAbsolutePath)
                .toList();
        return all.contains(kit()) ? all.subList(0, all.indexOf(kit()) + 1) : List.of(kit());
    }

    /** The jar, or folder, of the kit as it was when this JVM started. */
    public static Path kit() {
        return Unchecked.get(() -> Path.of(TestedSystems.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI()));
    }

    private static List<String> in(Path place) throws IOException {
        if (!Files.isRegularFile(place)) return below(place.resolve(FOLDER));
        try (FileSystem jar = FileSystems.newFileSystem(place)) {
            return below(jar.getPath("/", FOLDER));
        }
    }

    private static List<String> below(Path folder) {
        return Leftovers.entries(folder).stream()
                .filter(f -> Files.exists(f.resolve(CLASS + ".class")))
                .map(f -> f.getFileName().toString().replace("/", ""))
                .toList();
    }
}
