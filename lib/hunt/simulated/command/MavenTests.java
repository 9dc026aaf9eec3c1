package hunt.simulated.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.TextFile;
import kit.UsageError;
import org.apache.commons.lang3.StringUtils;

/** Compiles the tests of {@code mvn test}, and runs those of each module by JUnit's console launcher. */
record MavenTests(TestProgram typed, Build build) {
    private static final String CLASS_PATH = "target/casebook-class-path.txt";
    private static final String PLUGIN = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:";
    private static final String LAUNCHER = "junit-platform-console-standalone";
    /** For a project that has only JUnit 4. */
    private static final String USUAL_VERSION = "1.10.2";

    private static final Pattern PLATFORM = Pattern.compile("junit-platform-commons-([^/:]+)\\.jar");
    private static final String USUAL_TESTS = "Test*,*Test,*Tests,*TestCase";

    List<TestProgram> programs() throws IOException, InterruptedException {
        run("test-compile", PLUGIN + "build-classpath", "-Dmdep.outputFile=" + CLASS_PATH);
        List<TestProgram> programs = new ArrayList<>();
        for (Path file : Leftovers.tree(build.additions).sorted().toList()) {
            if (!file.endsWith(CLASS_PATH)) continue;
            Path module = build.project.resolve(
                    build.additions.relativize(file.getParent().getParent()));
            List<String> selectors = selectors(module.resolve("target/test-classes"));
            if (!selectors.isEmpty())
                programs.add(programOf(module, TextFile.of(file).strip(), selectors));
        }
        return programs;
    }

    private void run(String... goals) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(typed.line());
        line.removeAll(List.of("test", "clean"));
        line.add("--batch-mode");
        line.addAll(List.of(goals));
        build.run(typed.withLine(line));
    }

    private TestProgram programOf(Path module, String libraries, List<String> selectors)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>();
        line.add(Optional.ofNullable(typed.variables().get("JAVA_HOME"))
                        .map(home -> home + "/bin/")
                        .orElse("") + "java");
        line.addAll(List.of("-ea", "-Dbasedir=" + module));
        property("argLine").ifPresent(words -> line.addAll(List.of(StringUtils.split(words))));
        typed.line().stream().filter(word -> word.startsWith("-D")).forEach(line::add);
        line.addAll(List.of(
                "-cp", String.join(":", "target/test-classes", "target/classes", libraries, launcherFor(libraries))));
        line.addAll(List.of("org.junit.platform.console.ConsoleLauncher", "--disable-banner", "--disable-ansi-colors"));
        line.addAll(List.of("--details=summary", "--include-classname=.*"));
        property("groups").ifPresent(tags -> line.add("--include-tag=" + tags.replace(',', '|')));
        property("excludedGroups").ifPresent(tags -> line.add("--exclude-tag=" + tags.replace(',', '|')));
        line.addAll(selectors);
        return new TestProgram(line, module, typed.variables());
    }

    /** It must have the version of the project's own JUnit. */
    private String launcherFor(String libraries) throws IOException, InterruptedException {
        Matcher platform = PLATFORM.matcher(libraries);
        String version = platform.find() ? platform.group(1) : USUAL_VERSION;
        Path jar = build.project.resolve(".casebook-tests/" + LAUNCHER + "-" + version + ".jar");
        if (Files.notExists(build.placeOfBuilt(jar)))
            run(
                    PLUGIN + "copy",
                    "-Dartifact=org.junit.platform:" + LAUNCHER + ":" + version,
                    "-DoutputDirectory=" + jar.getParent());
        return jar.toString();
    }

    /** Reads {@code -Dtest} as Surefire does: classes with wildcards, each perhaps with {@code #one+another}. */
    private List<String> selectors(Path classes) {
        List<String> names = build.filesIn(classes).stream()
                .map(file -> classes.relativize(file).toString())
                .filter(name -> name.endsWith(".class") && !name.contains("$"))
                .map(name -> name.replaceFirst("\\.class$", "").replace('/', '.'))
                .toList();
        List<String> selectors = new ArrayList<>();
        for (String entry : StringUtils.split(property("test").orElse(USUAL_TESTS), ", ")) {
            if (!entry.matches("[\\w.*/]+(#[\\w+]+)?"))
                throw new UsageError("-Dtest may name classes with *, and methods in full, but has " + entry);
            String[] parts = StringUtils.split(entry, "#+");
            String pattern =
                    parts[0].replaceFirst("\\.java$", "").replace("**/", "").replaceAll("[./]", "\\\\.");
            for (String name : names) {
                if (!name.matches("(.*\\.)?" + pattern.replace("*", "[^.]*"))) continue;
                if (parts.length == 1) selectors.add("--select-class=" + name);
                Stream.of(parts).skip(1).forEach(method -> selectors.add("--select-method=" + name + "#" + method));
            }
        }
        return selectors.stream().distinct().toList();
    }

    private Optional<String> property(String name) {
        return typed.line().stream()
                .filter(word -> word.startsWith("-D" + name + "="))
                .map(word -> StringUtils.substringAfter(word, "="))
                .findFirst();
    }
}
