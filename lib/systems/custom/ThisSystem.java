package systems.custom;

import cluster.LossyDisks;
import driver.yaml.YamlCustom;
import hunt.ActionNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kit.ByHand;
import kit.Case;
import kit.HuntOptions;
import kit.Repository;
import kit.Skipped;
import kit.UsageError;
import kit.os.OperatingSystem;
import systems.own.OwnServer;
import systems.own.SystemWithDrivers;

/** Any server with a YAML driver of the kind {@code custom}. The default is the manual's bank. */
public final class ThisSystem extends SystemWithDrivers<YamlCustom> {
    private static final String EXAMPLE = "bank.yaml";

    public ThisSystem() {
        super("custom server", 851, 879, YamlCustom.class);
        targets = List.of(EXAMPLE);
        defaultTarget = EXAMPLE;
        flags = HuntOptions.flagsAnd(Set.of("--nodes", "--time-scale"));
        builder = "CustomTarget";
        byHand = new ByHand(ThisSystem::startByHand, """
            import systems.custom.*;
            """);
    }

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
    public void tryDriver(Path driver, Repository repository) {
        requireActionNames(
                driver, OwnServer.of(driver, YamlCustom.class, repository).server());
    }

    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        boolean isLossy = withFaults && LossyDisks.unavailable(c).isEmpty();
        return new ByHand.Built<>(
                CustomTarget.cluster(c, withFaults, isLossy),
                "CustomTarget.cluster(c, " + withFaults + ", " + isLossy + ")");
    }
}
