package kit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.simulated.Preparation;
import kit.text.ResultFile;

/**
 * A bundled driver for another release of its server: a copy of the file, changed in one place.
 *
 * @param place its first group is replaced, in its first match
 */
public record DriverCopy(Path original, Pattern place, String replacement) {
    private static final Pattern FIRST_VERSION = versionOf("[^\\s:]+:[^\\s:]+");

    /** The library is {@code group:artifact:version}; the file names it in another version. */
    public static DriverCopy ofLibrary(String name, String library) {
        int colon = library.lastIndexOf(':');
        Pattern version = DriverCopy.versionOf(Pattern.quote(library.substring(0, colon)));
        return new DriverCopy(bundled(name), version, library.substring(colon + 1));
    }

    /** The program replaces the one that the file looks for. */
    public static DriverCopy ofProgram(String name, Path program) {
        Pattern call = Pattern.compile("(node\\.program\\(\"[^\"]*\"\\))");
        return new DriverCopy(bundled(name), call, '"' + program.toString() + '"');
    }

    /** The unchanged file of {@code drivers/}, by the name of its class. */
    public static Path bundled(String name) {
        return Repository.find().root().resolve("drivers").resolve(name + ".java");
    }

    /** Matches the version in the {@code //DEPS} line of a library, given a pattern for {@code group:artifact}. */
    private static Pattern versionOf(String library) {
        return Pattern.compile("(?m)^//DEPS " + library + ":([^\\s:]+)");
    }

    /** The version in the first {@code //DEPS} line. */
    public static String defaultRelease(Path driver) {
        return find(driver, FIRST_VERSION).group(1);
    }

    /** Changes the first {@code //DEPS} line. A plain number keeps that line's qualifier, such as {@code .Final}. */
    static DriverCopy inRelease(Path driver, String release) {
        String qualifier = defaultRelease(driver).replaceFirst("^\\d+(\\.\\d+)*", "");
        return new DriverCopy(driver, FIRST_VERSION, release.matches("[\\d.]+") ? release + qualifier : release);
    }

    private static Matcher find(Path driver, Pattern place) {
        Matcher found = place.matcher(Unchecked.get(() -> TextFile.typed(driver)));
        if (!found.find()) throw new SetupError(driver + " has no line that matches " + place);
        return found;
    }

    /** Writes the copy into the cache, together with the files that its {@code //SOURCES} may name. */
    public Path write(Repository repository) {
        return Unchecked.get("cannot copy " + original, () -> {
            Matcher found = find(original, place);
            String text = TextFile.typed(original);
            String changed = text.substring(0, found.start(1)) + replacement + text.substring(found.end(1));
            return Path.of(
                    new Writing(repository.root(), original, changed).result().getFirst());
        });
    }

    private record Writing(Path root, Path original, String changed) implements Preparation {
        @Override
        public List<String> prepare() throws IOException {
            String key = Digests.sha256OfText(original + changed).substring(0, 16);
            Path folder = new Repository(root).cache().resolve("releases").resolve(key);
            for (Path source : Leftovers.tree(original.getParent()).toList()) {
                if (!source.toString().endsWith(".java")) continue;
                Path copy = folder.resolve(original.getParent().relativize(source));
                update(copy, source.equals(original) ? changed : TextFile.typed(source));
            }
            return List.of(folder.resolve(original.getFileName()).toString());
        }
    }

    private static void update(Path file, String text) throws IOException {
        if (!Files.exists(file) || !TextFile.typed(file).equals(text)) ResultFile.replace(file, text.getBytes(UTF_8));
    }
}
