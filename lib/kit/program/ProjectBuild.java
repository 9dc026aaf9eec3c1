package kit.program;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Options;
import kit.Repository;
import kit.TestedSystem;
import kit.cli.CommandText;

/** The program that the user's project has for the cases of one system. It may not be built yet. */
public record ProjectBuild(TestedSystem system, ProjectProgram program, CargoProject project) {
    /** Finds at most one for each system, and none if the options name another server. */
    public static List<ProjectBuild> find(List<TestedSystem> systems, Options options, Repository repository) {
        if (options.on().isPresent() || !options.namesNoServer()) return List.of();
        List<CargoProject> projects = CargoProject.around(List.of(Path.of("").toAbsolutePath(), repository.root()));
        return systems.stream()
                .flatMap(system -> find(system, projects, options).stream())
                .toList();
    }

    /** Prefers a program that is built to one that a manifest declares. */
    private static Optional<ProjectBuild> find(TestedSystem system, List<CargoProject> projects, Options options) {
        List<ProjectProgram> programs = system.projectPrograms(options);
        List<ProjectBuild> candidates = projects.stream()
                .flatMap(project -> programs.stream().map(program -> new ProjectBuild(system, program, project)))
                .toList();
        Stream<ProjectBuild> workspacesFirst =
                candidates.stream().sorted(Comparator.comparing(build -> !build.project.isWorkspace()));
        return candidates.stream()
                .filter(ProjectBuild::exists)
                .findFirst()
                .or(() -> workspacesFirst.filter(ProjectBuild::isDeclared).findFirst());
    }

    /** Its path, as messages and options give it. */
    public Path file() {
        return CommandText.path(project.program(program.name()));
    }

    /** A dangling link counts, so that it is reported. */
    public boolean exists() {
        return Files.exists(project.program(program.name()), LinkOption.NOFOLLOW_LINKS);
    }

    private boolean isDeclared() {
        return project.manifestOf(program.name()).isPresent();
    }
}
