package hunt.simulated.site;

import compile.CaseBuild;
import compile.CaseCompiler;
import compile.Directives;
import compile.Jbang;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.HuntOptions;
import kit.Options;
import kit.Repository;
import kit.SqliteLibrary;
import kit.TestedSystems;
import kit.os.ClassPath;
import simulation.machine.Sandbox;
import simulation.machine.SandboxSpec;

/** Builds the command of the simulated JVM. Nothing in it depends on the run folder or on how the case was started. */
final class InnerJvm {
    static final Path RUN_FOLDER = Sandbox.WORK.resolve("run");

    private static final List<String> JAVA = ChildProcess.java(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:-UseContainerSupport",
            "-Xmx1g",
            // each timer and each switch of threads costs system calls
            "-Djdk.pollerMode=1",
            "-XX:AsyncDeflationInterval=0",
            "-Xlog:disable");
    /** JBang builds a script into a folder named after it. */
    private static final Pattern SCRIPT_JAR = Pattern.compile(".*\\.java\\.\\p{XDigit}+/[^/]+\\.jar");

    private InnerJvm() {}

    /** Compiles the case. */
    static SandboxSpec prepare(SimulatedCase c) throws IOException {
        Options options = c.options();
        List<String> flags = c.flagsWithout("--timeout");
        var spec = new SandboxSpec(command(c, flags)).directory(Path.of(""));
        flags.stream().map(Path::of).filter(Files::exists).forEach(spec::show);
        Path folder = c.repository().folder();
        spec.unlisted(c.repository().runs())
                .unlisted(folder.resolve(HuntOptions.CORPUS))
                .unlisted(options.hunt().corpus(c.repository()));
        String sources = InnerEnvironment.sourcesOf(c);
        InnerEnvironment.select(System.getenv(), sources, options).forEach(spec::variable);
        return spec.variable("CASEBOOK_HOME", c.repository().root().toString())
                .variable("CASEBOOK_FOLDER", folder.toString())
                .showPathsIn(sources);
    }

    private static List<String> command(SimulatedCase c, List<String> flags) throws IOException {
        Path file = c.header().file().toRealPath();
        String classPath = classPath(c.repository(), file);
        CaseBuild build = new CaseCompiler(c.repository(), classPath).build(c.header());
        List<String> line = new ArrayList<>(JAVA);
        if (build.jvmOptions().stream().anyMatch(option -> option.matches("-XX:\\+Use\\w+GC")))
            line.remove("-XX:+UseSerialGC");
        line.add("-Duser.home=" + System.getProperty("user.home"));
        line.addAll(SqliteLibrary.options(c.repository()));
        line.add("-Dorg.sqlite.tmpdir=/var/tmp"); // the outer cache is read-only
        line.addAll(build.jvmOptions());
        line.addAll(List.of("-cp", ClassPath.of(build.libraries(), classPath), InnerCase.class.getName()));
        line.addAll(List.of(file.toString(), build.classes().toString()));
        line.addAll(List.of("--seed=" + c.seed(), "--run-folder=" + RUN_FOLDER));
        line.addAll(flags);
        return line;
    }

    /** The kit and the libraries. For a case with its own, JBang's list has those of the kit, too. */
    private static String classPath(Repository repository, Path file) throws IOException {
        List<Path> resolved =
                new Jbang(repository).jars(file, Directives.of(file).libraries());
        Stream<Path> libraries = (resolved.isEmpty() ? ClassPath.paths(ClassPath.OWN) : resolved)
                .stream()
                        .map(Path::toAbsolutePath)
                        .filter(jar -> !SCRIPT_JAR.matcher(jar.toString()).matches());
        return ClassPath.of(Stream.concat(Stream.of(TestedSystems.kit()), libraries)
                .distinct()
                .toList());
    }
}
