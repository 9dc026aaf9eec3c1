package systems.custom;

import cluster.LossyDisks;
import driver.yaml.YamlCustom;
import hunt.ActionNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kit.ByHand;
import kit.Case;
import kit.HuntOptions;
import kit.NumberRange;
import kit.Options;
import kit.Repository;
import kit.Skipped;
import kit.TestedSystem;
import kit.UsageError;
import kit.os.OperatingSystem;
import systems.own.OwnServer;

/** Any server with a YAML driver of the kind {@code custom}. The default is the manual's bank. */
public final class ThisSystem implements TestedSystem {
    private static final String EXAMPLE = "bank.yaml";

    static OwnServer<YamlCustom> load(Case c) {
        if (c.options().driver().isEmpty() && OperatingSystem.onPath("python3").isEmpty())
            throw new Skipped("the example bank needs python3");
        Path file =
                c.options().driver().orElseGet(() -> c.repository().root().resolve("docs/examples/bank/" + EXAMPLE));
        OwnServer<YamlCustom> driver = OwnServer.of(c, file, YamlCustom.class);
        requireActionNames(file, driver.server());
        return driver;
    }

    private static void requireActionNames(Path file, YamlCustom server) {
        server.actions()
                .forEach((name, entry) -> ActionNames.problem(name).ifPresent(problem -> {
                    throw new UsageError(
                            "--driver " + file + ": " + entry.wrong(problem).getMessage());
                }));
    }

    @Override
    public String kind() {
        return "custom server";
    }

    @Override
    public NumberRange numbers() {
        return new NumberRange(851, 899);
    }

    @Override
    public List<String> targets(Repository repository) {
        return List.of(EXAMPLE);
    }

    @Override
    public String target(Options options) {
        return options.targetGiven().orElse(EXAMPLE);
    }

    @Override
    public boolean takesBinary(Options options) {
        return options.driver().isPresent();
    }

    @Override
    public Optional<Class<?>> driverKind() {
        return Optional.of(YamlCustom.class);
    }

    @Override
    public void tryDriver(Path driver, Repository repository) {
        requireActionNames(
                driver, OwnServer.of(driver, YamlCustom.class, repository).server());
    }

    @Override
    public Optional<String> builder() {
        return Optional.of("CustomTarget");
    }

    @Override
    public Optional<ByHand> byHand() {
        return Optional.of(new ByHand(ThisSystem::startByHand, """
            import systems.custom.*;
            """));
    }

    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        boolean isLossy = withFaults && LossyDisks.unavailable(c).isEmpty();
        return new ByHand.Built<>(
                CustomTarget.cluster(c, withFaults, isLossy),
                "CustomTarget.cluster(c, " + withFaults + ", " + isLossy + ")");
    }

    @Override
    public Set<String> flags() {
        return HuntOptions.flagsAnd(Set.of("--nodes", "--time-scale"));
    }
}
