package lint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Repository;
import suite.Changes;

/** The Java files of the checkout. */
final class SourceFiles {
    static final Path ROOT = Repository.find().root();
    private static final List<String> FOLDERS =
            List.of("lib", "tests", "reference", "cases", "servers", "drivers", "docs/discoveries");

    private SourceFiles() {}

    /** All files that {@code older-files.txt} does not exempt, relative to the root. */
    static List<Path> linted() throws IOException {
        Set<String> exempt = Set.copyOf(exempt());
        return Stream.concat(
                        Leftovers.entries(ROOT).stream(),
                        FOLDERS.stream().map(ROOT::resolve).flatMap(Leftovers::tree))
                .filter(file -> file.toString().endsWith(".java")
                        && !file.getFileName().toString().startsWith("."))
                .map(ROOT::relativize)
                .filter(file -> !exempt.contains(file.toString().replace('\\', '/')))
                .sorted()
                .toList();
    }

    /** The linted files among the {@link Changes}, or all of them after a change of the rules or tools. */
    static List<Path> toCheck() throws IOException {
        Changes changes = Changes.ofCheckout();
        boolean newRules = changes.touch(
                "tests/lint/ErrorProne.java", "tests/lint/older-files.txt", ".ci/format.java", "run_tests.java");
        return linted().stream()
                .filter(file -> newRules || changes.touch(file.toString()))
                .toList();
    }

    static List<String> exempt() throws IOException {
        return Files.readAllLines(ROOT.resolve("tests/lint/older-files.txt"));
    }
}
