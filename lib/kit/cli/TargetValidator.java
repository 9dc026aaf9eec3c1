package kit.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.DriverFiles;
import kit.On;
import kit.Options;
import kit.Repository;
import kit.TargetRelease;
import kit.TestedSystem;
import kit.TestedSystems;
import kit.Unchecked;
import kit.UsageError;

/** Whether cases of a system judge what {@code --target} and {@code --binary} name. Whoever names something must not get a verdict about something else. */
public record TargetValidator(Options options, Repository repository) {
    /** Whether its cases know the target that is named; without one, they do. */
    public boolean knowsTarget(TestedSystem system) {
        if (!options.hasOwnDriver() && options.driver().isPresent())
            return options.targetName().flatMap(system::driverOf).isPresent();
        if (options.driver().isPresent())
            return system.driverKind()
                    .filter(kind -> isOfKind(options.driver().get(), kind))
                    .isPresent();
        return options.targetGiven()
                .map(target -> system.knows(target, options, repository))
                .orElse(true);
    }

    private boolean isOfKind(Path driver, Class<?> kind) {
        return Unchecked.orThrow(
                () -> DriverFiles.isOfKind(driver, kind, repository),
                e -> new UsageError("--driver " + driver
                        + (Files.exists(driver)
                                ? " cannot be read: " + e.getMessage()
                                : ": no such file; " + CommandText.command("driver") + " generates a skeleton")));
    }

    /** @throws UsageError that says what these cases can judge */
    public void require(TestedSystem system) {
        if (!knowsTarget(system)) throw unknownTarget(List.of(system));
        options.targetVersion().ifPresent(version -> {
            String target = options.targetName().orElseThrow();
            if (options.hasOwnDriver() && system.driverOf(target).isPresent())
                throw new UsageError("--target " + target + "@" + version + ": the file of --driver names the release");
            if (!system.hasVersions(target))
                throw new UsageError(
                        "--target " + target + "@" + version + ": no version of " + target + " can be chosen");
        });
        if (options.binary(system).isPresent() && !system.takesBinary(options))
            throw new UsageError("--binary " + options.binary().get() + ": " + system.kind()
                    + " cases do not accept a custom binary for the target " + system.target(options));
        options.on().ifPresent(on -> require(system, on));
        if (options.at().isEmpty()) return;
        if (!system.takesAt(options))
            throw new UsageError("--at " + options.at().getFirst() + ": " + system.kind()
                    + " cases start and configure their own servers; use"
                    + " ./jbang run_all.java load URL to load-test a running one");
        if (options.binary().isPresent())
            throw new UsageError("--binary " + options.binary().get() + ": the server of --at is already running");
    }

    private void require(TestedSystem system, On on) {
        if (options.driver().isEmpty() && !system.describesOwnNodes())
            throw new UsageError(on + " needs --driver, which defines how to talk to a node");
        if (on.inContainers() && !system.takesAt(options))
            throw new UsageError(on + ": in containers, cases test key-value stores only");
        if (on.inContainers() && options.binary().isPresent())
            throw new UsageError(on + " takes no --binary: the image provides the program");
        if (!on.inContainers() && !options.at().isEmpty())
            throw new UsageError(on + " takes no --at: cases start the nodes, at addresses of their choice");
    }

    /** As {@link #require}, once before all cases: the driver is tried, too. */
    public void requireReady(TestedSystem system) {
        require(system);
        List<TargetRelease> releases = Stream.concat(options.olderVersion().stream(), options.targetVersion().stream())
                .flatMap(release -> TargetRelease.of(options, system, release).stream())
                .toList();
        if (releases.isEmpty()) options.driver().ifPresent(driver -> system.tryDriver(driver, repository));
        for (TargetRelease release : releases)
            release.load(repository, driver -> {
                system.tryDriver(driver, repository);
                return driver;
            });
    }

    /** For a target that none of these systems knows. */
    public UsageError unknownTarget(List<TestedSystem> systems) {
        if (options.hasOwnDriver())
            return new UsageError("--driver " + options.driver().get()
                    + " implements no interface that a selected case tests; use "
                    + TestedSystems.all().stream()
                            .filter(s -> s.driverKind().isPresent())
                            .map(s -> s.driverKind().get().getName() + " for cases "
                                    + s.numbers().from() + "-" + s.numbers().to())
                            .collect(Collectors.joining(", ")));
        return new UsageError("--target " + options.targetName().orElseThrow()
                + ": no selected case tests it; there is "
                + systems.stream()
                        .map(s -> s.kind() + ": " + String.join(", ", s.targets(repository)))
                        .collect(Collectors.joining("; ")));
    }
}
