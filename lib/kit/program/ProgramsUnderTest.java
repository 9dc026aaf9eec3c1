package kit.program;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Options;
import kit.Repository;
import kit.TestedSystem;
import kit.UsageError;
import kit.cli.CommandText;
import kit.os.OperatingSystem;
import kit.text.Secrets;

/** Settles what the cases of some systems test, before the first of them starts. */
public final class ProgramsUnderTest {
    private static final String BINARY = "--binary";

    private ProgramsUnderTest() {}

    /**
     * Adds the programs of the user's project to the options, and builds missing ones if that is wanted. Throws a
     * {@link UsageError} for a wrong path.
     */
    public static void prepare(List<TestedSystem> systems, Options options, Repository repository) {
        if (options.on().isPresent()) return; // the files are on other hosts
        ProjectBuild.find(systems, options, repository).forEach(build -> adopt(build, options));
        options.inputFiles().forEach((flag, file) -> {
            if (!isTakenBy(systems, flag)) return;
            if (flag.endsWith("binary") && !Files.exists(file) && options.buildIfMissing()) build(file, options);
            require(flag, file, options);
        });
    }

    private static boolean isTakenBy(List<TestedSystem> systems, String flag) {
        return flag.equals(BINARY)
                || flag.equals("--old-binary")
                || systems.stream().anyMatch(system -> system.flags().contains(flag));
    }

    private static void build(Path file, Options options) {
        CargoProject.build(file);
        options.settle("--build-if-missing");
    }

    private static void adopt(ProjectBuild build, Options options) {
        if (!build.exists() && !options.buildIfMissing()) {
            System.err.println(build.file() + " is missing, so it is not tested; --build-if-missing builds it.");
            return;
        }
        options.assume(build.system(), build.program().flag(), build.file());
        build.program().settings().forEach((flag, value) -> options.assume(build.system(), flag, value));
        options.settle("--build-if-missing");
    }

    /** The file of {@code --binary} may also be a script for a driver to start, or a folder of programs. */
    private static void require(String flag, Path file, Options options) {
        boolean isByDriver = options.driver().isPresent() && (flag.equals(BINARY) || flag.equals("--old-binary"));
        if (isByDriver && OperatingSystem.onPath(file.toString()).isPresent()) return;
        if (!Files.exists(file)) {
            boolean isOfCargo = file.toAbsolutePath().getParent().endsWith("target/release");
            throw new UsageError(
                    flag + " " + file + ": no such file" + (isOfCargo ? "; --build-if-missing builds it" : ""));
        }
        boolean isProgram = flag.matches(".*-bin(ary)?") && !file.toString().endsWith(".java") && !isByDriver;
        if (isProgram && !Files.isExecutable(file)) throw new UsageError(flag + " " + file + " is not executable");
        if (Files.isDirectory(file) && !flag.equals(BINARY) && !flag.equals("--old-binary"))
            throw new UsageError(flag + " " + file + " is a folder");
    }

    /** Names the programs under test for these systems, with the user's own programs first. */
    public static String names(List<TestedSystem> systems, Options options) {
        Stream<String> programs = systems.stream()
                .flatMap(system -> system.programUnderTest(options).stream())
                .map(file -> CommandText.path(file).toString());
        List<String> targets = systems.stream()
                .filter(system -> system.programUnderTest(options).isEmpty())
                .map(system -> server(system, options))
                .toList();
        long references =
                targets.stream().filter(TestedSystem.REFERENCE::equals).count();
        Stream<String> bundled = targets.stream()
                .map(name -> name.equals(TestedSystem.REFERENCE)
                        ? "the reference server" + (references > 1 ? "s" : "")
                        : name);
        return Secrets.mask(
                String.join(", ", Stream.concat(programs, bundled).distinct().toList()));
    }

    private static String server(TestedSystem system, Options options) {
        if (system.describesOwnNodes() && options.targetGiven().isEmpty()) return "the case's own servers";
        Optional<String> address = options.at().stream().findFirst().map(Object::toString);
        return address.orElseGet(() -> system.target(options)
                + options.targetVersion().map("@"::concat).orElse(""));
    }
}
