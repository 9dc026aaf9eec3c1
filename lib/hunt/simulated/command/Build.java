package hunt.simulated.command;

import deploy.guard.WriteGuard;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Leftovers;
import kit.SetupError;
import kit.TextFile;
import kit.UsageError;
import kit.cleanup.Lifeline;
import simulation.Simulation;

/** Runs build tools outside the simulation, and keeps what they write into the project apart from it. */
final class Build {
    private static final int SHOWN_LINES = 30;
    /** An exit code of pytest. */
    private static final int NOTHING_COLLECTED = 5;

    /** The repository that has the current folder, or else that folder. */
    final Path project;
    /** The files that the build has written, by their paths in the project. */
    final Path additions;
    /** For files that the tests do not need. */
    final Path scratch;

    private final Case c;

    Build(Case c, Path folder) {
        this.c = c;
        project = Stream.iterate(folder, Objects::nonNull, Path::getParent)
                .filter(it -> Files.exists(it.resolve(".git")))
                .findFirst()
                .orElse(folder);
        additions = c.workspace().freshDataFolder("built");
        scratch = c.workspace().freshDataFolder("build");
    }

    void run(TestProgram tool) throws IOException, InterruptedException {
        Simulation.missingPrerequisite().ifPresent(reason -> {
            throw SeedRunner.cannotSimulate(reason);
        });
        Path log = c.workspace().privateFile("build.log");
        // the shell searches the user's PATH, and not that of this JVM
        ProcessBuilder command = ChildProcess.of(
                        Stream.concat(Stream.of("sh", "-c", "exec \"$@\"", "sh"), tool.line().stream())
                                .toList())
                .directory(tool.directory().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().keySet().retainAll(Set.of(Lifeline.TAG_VARIABLE));
        command.environment().putAll(tool.variables());
        command.environment()
                .put("TMPDIR", Files.createDirectories(scratch.resolve("tmp")).toString());
        WriteGuard guard = WriteGuard.of(c, List.of(project), c.workspace().dataFolder());
        if (!guard.copyChanges(project, additions))
            throw new SetupError("there can be no private copy of " + project + " for the build; use a folder of the"
                    + " project's own, without mounts in it");
        int exitCode = Lifeline.get().start(guard.protect(command)).waitFor();
        if (exitCode == NOTHING_COLLECTED && tool.line().contains("--collect-only"))
            throw new UsageError(CommandBackend.NO_TEST);
        if (exitCode != 0) {
            List<String> lines = TextFile.of(log).lines().toList();
            throw new SetupError("the build of the tests ended with exit code " + exitCode + ":\n"
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size())));
        }
        var _ = guard.copyChanges(project, additions);
    }

    /** The files below a folder of the project, as the tests will see them. */
    List<Path> filesIn(Path folder) {
        Stream<Path> built = Leftovers.tree(placeOfBuilt(folder)).map(it -> project.resolve(additions.relativize(it)));
        return Stream.concat(Leftovers.tree(folder), built).distinct().sorted().toList();
    }

    /** Each run has a private copy of the project and of the home. */
    boolean isWritableInRuns(Path file) {
        return file.startsWith(project) || file.startsWith(System.getenv().getOrDefault("HOME", project.toString()));
    }

    Path placeOfBuilt(Path file) {
        return additions.resolve(project.relativize(file));
    }
}
