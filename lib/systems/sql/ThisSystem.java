package systems.sql;

import cluster.LossyDisks;
import driver.SqlServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kit.ByHand;
import kit.Case;
import kit.HuntOptions;
import kit.NumberRange;
import kit.Options;
import kit.Repository;
import kit.SeededDefect;
import kit.TestedSystem;
import systems.own.BundledDriver;
import systems.own.OwnServer;

/** Replicated SQL databases: PostgreSQL with streaming replicas, Patroni, Galera, or any other by its driver. */
public final class ThisSystem implements TestedSystem {
    static final String BUILT_IN = "postgres-replicas";
    private static final Map<String, String> BUNDLED = Map.of("patroni", "Patroni", "galera", "Galera");

    @Override
    public String kind() {
        return "replicated database";
    }

    @Override
    public NumberRange numbers() {
        return new NumberRange(551, 599);
    }

    @Override
    public List<String> targets(Repository repository) {
        return List.of(BUILT_IN, "patroni", "galera");
    }

    @Override
    public String target(Options options) {
        return options.targetGiven().orElse(BUILT_IN);
    }

    @Override
    public boolean hasVersions(String target) {
        return target.equals(BUILT_IN);
    }

    @Override
    public boolean takesBinary(Options options) {
        return options.targetGiven().isPresent();
    }

    @Override
    public Optional<Path> driverOf(String target) {
        return Optional.ofNullable(BUNDLED.get(target)).map(BundledDriver::original);
    }

    @Override
    public Optional<Class<?>> driverKind() {
        return Optional.of(SqlServer.class);
    }

    @Override
    public void tryDriver(Path driver, Repository repository) {
        OwnServer.of(driver, SqlServer.class, repository);
    }

    @Override
    public Set<String> flags() {
        return HuntOptions.flagsAnd(Set.of("--all-guarantees", "--nodes", "--time-scale"));
    }

    @Override
    public Optional<Object> ownOptions() {
        return Optional.of(new SqlOptions());
    }

    @Override
    public List<SeededDefect> defects(Repository repository) {
        return SqlDefect.all(name());
    }

    @Override
    public Optional<String> builder() {
        return Optional.of("SqlCluster");
    }

    @Override
    public Optional<ByHand> byHand() {
        return Optional.of(new ByHand(ThisSystem::startByHand, """
            import systems.sql.*;
            """));
    }

    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        List<SqlCluster.Need> needs = new ArrayList<>();
        if (withFaults) needs.add(SqlCluster.Need.AVAILABLE_LINKS);
        if (withFaults && LossyDisks.unavailable(c).isEmpty()) needs.add(SqlCluster.Need.LOSSY_DISKS);
        String arguments =
                needs.stream().map(need -> ", SqlCluster.Need." + need).collect(Collectors.joining());
        return new ByHand.Built<>(
                SqlCluster.start(c, needs.toArray(SqlCluster.Need[]::new)), "SqlCluster.start(c" + arguments + ")");
    }

    @Override
    public Map<String, String> faults() {
        return Map.of(
                "kill",
                "552",
                "stop",
                "553",
                "partition",
                "554",
                "pause",
                "555",
                "power loss",
                "557",
                "slow network",
                "558",
                "slow disk",
                "558");
    }
}
