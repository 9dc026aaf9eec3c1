package compile.incremental;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kit.Leftovers;

/** Makes random edits of a project, and compares the build after each with a clean one. */
final class SeededEdits {
    private enum Kind {
        BODY,
        CONSTANT,
        SIGNATURE,
        RESOURCE,
        DELETION,
        BRANCH,
        DEPENDENCY
    }

    private record Site(String file, MatchResult match) {}

    private final SampleProject project;
    private final Random random;
    private final String resource;
    private final List<String> versions;
    /** The texts by file, of each state that compiled. */
    private final List<Map<String, String>> states = new ArrayList<>();

    /** @param versions two alternatives for one word of the project's {@code //DEPS} */
    SeededEdits(SampleProject project, long seed, String resource, List<String> versions) {
        this.project = project;
        this.random = new Random(seed);
        this.resource = resource;
        this.versions = versions;
    }

    /** Returns the number of edits that compiled. The next edit takes back one that did not. */
    int run(int edits, Consumer<String> log) throws IOException {
        project.build();
        states.add(read());
        for (int i = 0; i < edits; i++) {
            Kind kind = Kind.values()[i % Kind.values().length];
            Map<String, String> files = new TreeMap<>(kind == Kind.BRANCH ? pick(states) : states.getLast());
            String name = "edit " + (i + 1) + ", " + kind + " " + edit(kind, files);
            write(files);
            boolean compiles = project.assertAgreesWithJavac(name);
            log.accept(name + ": " + (compiles ? project.progress : "an error in both"));
            if (!compiles) continue;
            assertThat(name, project.resource(resource), is(Optional.of(files.get(resource))));
            states.add(files);
        }
        return states.size() - 1;
    }

    /** Returns the edited file. A branch gets an edit of its own, so that its build is not in the cache. */
    private String edit(Kind kind, Map<String, String> files) {
        return switch (kind) {
            case BODY -> insertAfter(files, "static \\w+ \\w+\\([\\w, .]*\\) \\{", " Thread.onSpinWait();");
            case CONSTANT, BRANCH -> insertAfter(files, "public static final int \\w+ = ", "100 + ");
            case SIGNATURE -> insertAfter(files, "public static \\w+ \\w+\\([\\w, ]+(?=\\))", ", long... unused");
            case RESOURCE -> {
                files.merge(resource, "\n", String::concat);
                yield resource;
            }
            case DELETION -> {
                String file = pick(sites(files, random.nextBoolean() ? "class ThisSystem" : "public class ")).file;
                files.remove(file);
                yield file;
            }
            case DEPENDENCY -> {
                String header = files.get("Casebook.java");
                List<String> swap = header.contains(versions.getFirst()) ? versions : versions.reversed();
                files.put("Casebook.java", header.replace(swap.getFirst(), swap.getLast()));
                yield "Casebook.java";
            }
        };
    }

    private String insertAfter(Map<String, String> files, String regex, String text) {
        Site site = pick(sites(files, regex));
        files.put(
                site.file,
                new StringBuilder(files.get(site.file))
                        .insert(site.match.end(), text)
                        .toString());
        return site.file;
    }

    private static List<Site> sites(Map<String, String> files, String regex) {
        Pattern pattern = Pattern.compile(regex);
        return files.keySet().stream()
                .filter(file -> file.endsWith(".java"))
                .flatMap(file -> pattern.matcher(files.get(file)).results().map(match -> new Site(file, match)))
                .toList();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Map<String, String> read() throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (String file : Leftovers.below(project.lib)) files.put(file, Files.readString(project.lib.resolve(file)));
        return files;
    }

    private void write(Map<String, String> files) throws IOException {
        Leftovers.deleteTree(project.lib);
        for (var file : files.entrySet()) project.write(file.getKey(), file.getValue());
    }
}
