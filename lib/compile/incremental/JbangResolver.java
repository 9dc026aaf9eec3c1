package compile.incremental;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lets JBang resolve {@code //DEPS}, so that a build has the same libraries as with a stock JBang. */
record JbangResolver(Path jbang, Path cache) {
    /**
     * The kit has 100 MB of libraries: read their POMs in parallel, and leave C2 on for its TLS intrinsics. The
     * collector's skipper would drop the dependencies of an artifact that is named in two versions. The class
     * archive speeds up all later starts of JBang.
     */
    private static final String DOWNLOAD_OPTIONS = "-XX:TieredStopAtLevel=4 -XX:+AutoCreateSharedArchive"
            + " -Daether.dependencyCollector.impl=bf"
            + " -Daether.dependencyCollector.bf.threads=8"
            + " -Daether.dependencyCollector.bf.skipper=false";

    /** The class path of a project behind its own jar. JBang is asked again when a directive changes. */
    List<Path> libraries(Project project, List<Build> upstream) throws IOException {
        if (!project.directives().has("DEPS")) return List.of();
        String key = key(project, upstream);
        Path saved = cache.resolve("libraries-" + key);
        if (Files.exists(saved)) {
            List<Path> libraries = dependencies(BuildCache.read(saved), upstream);
            if (!libraries.isEmpty() && libraries.stream().allMatch(Files::exists)) return libraries;
        }
        String answer = ask(project.script().toString(), DOWNLOAD_OPTIONS);
        if (isUnedited(project) && upstream.stream().allMatch(build -> isUnedited(build.project())))
            BuildCache.publish(saved, answer.getBytes(StandardCharsets.UTF_8));
        return dependencies(answer, upstream);
    }

    /** JBang reads the files itself, and may have seen a later version. */
    private static boolean isUnedited(Project project) {
        return coordinates(project).equals(coordinates(Project.read(project.script())));
    }

    private static List<String> coordinates(Project project) {
        return project.directives().words("DEPS", "REPOS").toList();
    }

    private static String key(Project project, List<Build> upstream) {
        var key = new Fingerprint().add(System.getProperty("user.home"));
        key.add(System.getenv().getOrDefault("JBANG_REPO", ""));
        coordinates(project).forEach(key::add);
        upstream.forEach(build -> coordinates(build.project()).forEach(key::add));
        return key.finish();
    }

    /** Replaces the jars that JBang would build for upstream scripts with ours. */
    private static List<Path> dependencies(String answer, List<Build> upstream) {
        List<Path> ours = upstream.stream().map(Build::jar).toList();
        Stream<Path> libraries = paths(answer)
                .skip(1)
                .filter(jar -> ours.stream().map(Path::getFileName).noneMatch(jar::endsWith));
        return Stream.concat(ours.stream(), libraries).toList();
    }

    /** The class path that JBang would give a script or an alias, its own jar first. Nothing is built for it. */
    List<Path> classPath(String script) throws IOException {
        return paths(ask(script, "")).toList();
    }

    private static Stream<Path> paths(String classPath) {
        return Stream.of(classPath.strip().split(File.pathSeparator)).map(Path::of);
    }

    private String ask(String script, String jvmOptions) throws IOException {
        var command = new ProcessBuilder(jbang.toString(), "info", "classpath", script)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        if (!Files.isExecutable(jbang)) command.command().addFirst("bash"); // as unpacked from a zip file
        command.environment().merge("JBANG_JAVA_OPTIONS", jvmOptions, (users, ours) -> ours + " " + users);
        Process process = command.start();
        process.getOutputStream().close();
        String answer = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0)
            throw new BuildError("JBang could not resolve the dependencies of " + script);
        return answer;
    }
}
