package systems.declared;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kit.Case;
import kit.HuntOptions;
import kit.Repository;
import kit.Skipped;
import kit.TestedSystem;
import kit.Unchecked;
import kit.UsageError;
import kit.os.OperatingSystem;

/** Any system with a YAML driver of the kind {@code system}. The default is the manual's example. */
public final class ThisSystem extends TestedSystem {
    private static final String EXAMPLE = "notes.yaml";

    public ThisSystem() {
        super("system in YAML", 881, 899);
        targets = List.of(EXAMPLE);
        defaultTarget = EXAMPLE;
        flags = HuntOptions.flagsAnd(Set.of("--time-scale"));
        builder = "SystemTarget";
    }

    static SystemFile load(Case c) {
        if (c.options().on().isPresent()) throw new UsageError("the services of a system run on this machine only");
        if (c.options().driver().isEmpty() && OperatingSystem.onPath("python3").isEmpty())
            throw new Skipped("the example system needs python3");
        return read(c.options().driver().orElseGet(() -> c.repository().root().resolve("docs/examples/" + EXAMPLE)));
    }

    private static SystemFile read(Path file) {
        return Unchecked.orThrow(
                () -> new SystemFile(file), e -> new UsageError("--driver " + file + ": " + e.getMessage()));
    }

    @Override
    public Optional<Class<?>> driverKind() {
        return Optional.of(SystemFile.class);
    }

    @Override
    public void tryDriver(Path driver, Repository repository) {
        var _ = read(driver);
    }
}
