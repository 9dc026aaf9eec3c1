package deploy.guard;

import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.TextFile;
import kit.Unchecked;

/** Finds a file that a case names and a node has changed in its own view only. A check of it would test nothing. */
final class UnseenWrites {
    private static final Pattern FILE_ACCESS = Pattern.compile("\\bFiles\\.|\\bFile(Reader|InputStream)?\\(|toFile\\(");
    private static final Pattern STRING_LITERAL = Pattern.compile("\"([^\"\\\\\\n]+)\"");

    private UnseenWrites() {}

    /** The view gives the path at which this JVM finds the nodes' version of a file. */
    static Optional<Path> firstIn(Path caseFile, UnaryOperator<Path> view) {
        String source = Unchecked.orElse("", () -> TextFile.of(caseFile));
        if (!FILE_ACCESS.matcher(source).find()) return Optional.empty();
        return STRING_LITERAL
                .matcher(source)
                .results()
                .flatMap(literal -> meanings(literal.group(1), caseFile))
                .filter(file -> differs(file.toFile(), view.apply(file).toFile()))
                .findFirst();
    }

    private static Stream<Path> meanings(String name, Path caseFile) {
        return Unchecked.orElse(
                        Stream.<Path>empty(),
                        InvalidPathException.class,
                        () -> Stream.of(Path.of(name), caseFile.resolveSibling(name)))
                .map(file -> file.toAbsolutePath().normalize());
    }

    private static boolean differs(File real, File seen) {
        return seen.isFile() && (real.lastModified() != seen.lastModified() || real.length() != seen.length());
    }
}
