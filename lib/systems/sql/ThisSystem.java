package systems.sql;

import cluster.LossyDisks;
import driver.SqlServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kit.ByHand;
import kit.Case;
import kit.HuntOptions;
import kit.Options;
import kit.Repository;
import kit.SeededDefect;
import systems.own.SystemWithDrivers;

/** Replicated SQL databases: PostgreSQL with streaming replicas, Patroni, Galera, or any other by its driver. */
public final class ThisSystem extends SystemWithDrivers<SqlServer> {
    static final String BUILT_IN = "postgres-replicas";

    public ThisSystem() {
        super("replicated database", 551, 599, SqlServer.class);
        bundledDrivers = Map.of("patroni", "Patroni", "galera", "Galera");
        targets = List.of(BUILT_IN, "patroni", "galera");
        defaultTarget = BUILT_IN;
        versionedTargets = Set.of(BUILT_IN);
        flags = HuntOptions.flagsAnd(Set.of("--all-guarantees", "--nodes", "--time-scale"));
        builder = "SqlCluster";
        byHand = new ByHand(ThisSystem::startByHand, """
            import systems.sql.*;
            """);
        faults = Map.of(
                "kill", "552",
                "stop", "553",
                "partition", "554",
                "pause", "555",
                "power loss", "557",
                "slow network", "558",
                "slow disk", "558");
    }

    @Override
    public boolean takesBinary(Options options) {
        return options.targetGiven().isPresent();
    }

    @Override
    public Optional<Object> ownOptions() {
        return Optional.of(new SqlOptions());
    }

    @Override
    public List<SeededDefect> defects(Repository repository) {
        return SqlDefect.all(name());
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
}
