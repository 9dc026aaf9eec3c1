package systems;

import cluster.ClusterBuilder;
import cluster.LossyDisks;
import deploy.Deployment;
import hunt.Target;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kit.Case;
import kit.SeededDefect;
import kit.Skipped;
import kit.text.Secrets;
import systems.database.Address;
import systems.database.DatabaseCluster;
import systems.database.DatabaseOptions;
import systems.database.Driver;
import systems.database.Server;
import systems.database.ThisSystem;
import systems.database.planted.Defect;
import systems.database.planted.FalseConnections;
import systems.products.mariadb.MariaDbDriver;
import systems.products.postgres.PostgresDriver;

/**
 * Databases that keep transactions apart (docs/contracts/transactions.md): PostgreSQL unless {@code --target} names another, or the one of {@code --at}.
 * Its {@link #links} lead from the replicas to the primary, or without replicas from the clients. An
 * {@link #upgradable} one begins as an older minor release.
 *
 * <pre>
 * try (var database = Database.cluster(c).start()) { ... }
 * </pre>
 */
public final class Database extends ClusterBuilder<Database> {
    private final Case c;
    private final Map<String, String> settings = new TreeMap<>();
    private int replicas;
    private boolean changeFeed;
    private Optional<String> postgres = Optional.empty();

    private Database(Case c) {
        this.c = c;
    }

    public static Database cluster(Case c) {
        return new Database(c);
    }

    /** Starts the next server of a hunt. */
    public static Target huntTarget(Case c, Target.Setup setup) {
        Database wanted = cluster(c);
        wanted.links = setup.links();
        // a lossy disk makes each recovery take seconds, and isolation bugs need many transactions
        wanted.lossyDisks = setup.lossyDisks()
                && setup.choices().rotate("disk", List.of("lossy", "plain")).equals("lossy");
        return wanted.start().huntTarget();
    }

    /** With so many servers that repeat what the first one does. */
    public Database replicas(int count) {
        replicas = count;
        return this;
    }

    /** With the settings that a {@link DatabaseCluster#subscriber} needs. */
    public Database withChangeFeed() {
        changeFeed = true;
        return this;
    }

    /** Whether the case judges a PostgreSQL, and no MariaDB or MySQL. */
    public static boolean isPostgres(Case c) {
        return new ThisSystem().isPostgres(c.options());
    }

    /** This release of PostgreSQL, whatever {@code --target} names. */
    public Database postgres(String version) {
        postgres = Optional.of(version);
        return this;
    }

    /** A setting of the servers in their own words, unless {@code --setting} has another value. */
    public Database setting(String name, String value) {
        settings.put(name, value);
        return this;
    }

    public DatabaseCluster start() {
        return c.settingUp(() -> {
            UnaryOperator<Connection> between = c.options().defects().isEmpty() ? UnaryOperator.identity() : planted();
            var deployment = Deployment.local(c).withLinks(links).onLossyDisks(lossyDisks);
            Driver driver = c.options().at().isEmpty() ? driver(deployment) : null;
            var cluster = new DatabaseCluster(
                    c, deployment, driver == null ? standing() : prepared(deployment, driver), between);
            if (upgradable) deployment.beginAs(driver.older(c.options()));
            cluster.start(driver);
            LossyDisks.settle(c);
            return cluster;
        });
    }

    private UnaryOperator<Connection> planted() {
        List<Defect> planted = SeededDefect.named(Defect.class, c.options().defects());
        planted.forEach(defect -> settings.putAll(defect.settings()));
        return new FalseConnections(planted);
    }

    private Driver driver(Deployment deployment) {
        c.options().ownIfTaken(DatabaseOptions.class).ifPresent(own -> settings.putAll(own.settings()));
        boolean isPostgres = postgres.isPresent() || isPostgres(c);
        if (changeFeed) (isPostgres ? PostgresDriver.FEED : MariaDbDriver.FEED).forEach(settings::putIfAbsent);
        return isPostgres
                ? new PostgresDriver(c, deployment, postgres, settings)
                : new MariaDbDriver(c, deployment, settings);
    }

    private List<Server> prepared(Deployment deployment, Driver driver) {
        List<Path> folders = Stream.concat(
                        Stream.of("primary"), Stream.generate(() -> "replica").limit(replicas))
                .map(c.workspace()::freshDataFolder)
                .toList();
        deployment.useFolders(folders);
        List<Server> servers = new ArrayList<>(List.of(driver.primary(folders.getFirst())));
        for (Path folder : folders.subList(1, folders.size())) servers.add(driver.replica(servers.getFirst(), folder));
        return servers;
    }

    private List<Server> standing() {
        if (changeFeed || lossyDisks || links || upgradable)
            throw new Skipped("it needs to start its own server, and cannot use the one at --at");
        String password = c.options().environment(Address.PASSWORD).orElse("");
        Secrets.keep(password);
        String user = c.options().environment(Address.USER).orElse("");
        return c.options().at().stream()
                .map(at -> Server.standing(new Address(at.jdbc(), user, password)))
                .toList();
    }
}
