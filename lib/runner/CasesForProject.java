package runner;

import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;
import kit.Repository;
import kit.TestedSystem;
import kit.UsageError;
import kit.cli.OptionUsage;
import kit.program.ProjectBuild;

/** In a project that builds a server, narrows a command that names no cases to those that test this build. */
record CasesForProject(RunOptions asked, Repository repository, boolean toRun, PrintStream out) {
    /** Says so if it leaves cases out. A selection without a case for the build, as by a tag, stays as it is. */
    List<CaseFile> of(List<CaseFile> selected) {
        if (asked.allCases || namesCases()) return selected;
        List<ProjectBuild> builds = ProjectBuild.find(CasesForTarget.systems(selected), asked.options, repository);
        if (builds.isEmpty()) return selected;
        if (toRun && !asked.options.buildIfMissing()) builds.forEach(CasesForProject::requireBuilt);
        // a broken header names no system, and must be reported
        List<CaseFile> kept = selected.stream()
                .filter(file -> file.header().isEmpty()
                        || file.system()
                                .filter(system -> isWanted(system, builds))
                                .isPresent())
                .toList();
        if (kept.size() < selected.size()) {
            String files = builds.stream().map(build -> build.file().toString()).collect(Collectors.joining(" and "));
            out.println("Selected %d of %d cases, to test this project's %s; --all-cases selects all."
                    .formatted(kept.size(), selected.size(), files));
        }
        return kept;
    }

    private boolean namesCases() {
        return !asked.words.isEmpty()
                || !repository.own().isEmpty()
                || !asked.systems.isEmpty()
                || asked.casePrefix != null;
    }

    /** The reference server would pass in its place. */
    private static void requireBuilt(ProjectBuild build) {
        if (!build.exists())
            throw new UsageError(build.file()
                    + " is missing: --build-if-missing builds it, and --all-cases runs all cases without it");
    }

    /** An option or a variable may name a further program, whose cases then run, too. */
    private boolean isWanted(TestedSystem system, List<ProjectBuild> builds) {
        return builds.stream().anyMatch(build -> build.system().name().equals(system.name()))
                || system.programUnderTest(asked.options).isPresent()
                || system.flags().stream().filter(OptionUsage::namesProgram).anyMatch(asked.options::isGiven);
    }
}
