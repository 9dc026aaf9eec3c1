package systems.database;

import cluster.LossyDisks;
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
import kit.TestedSystem;
import kit.text.Secrets;
import systems.Database;
import systems.database.planted.Defect;

/** Databases that keep transactions apart: PostgreSQL, MariaDB, MySQL, and whatever speaks as one of them does. */
public final class ThisSystem extends TestedSystem {
    private static final String POSTGRES = "postgres";

    public ThisSystem() {
        super("database", 500, 520);
        products = List.of(POSTGRES, "mariadb", "mysql");
        targets = products;
        versionedTargets = Set.of(POSTGRES);
        flags = HuntOptions.flagsAnd(Set.of("--time-scale", "--minutes", "--moment"));
        builder = "Database";
        byHand = new ByHand(ThisSystem::startByHand, """
            import systems.*;
            import systems.database.*;
            var database = cluster;
            var session = cluster.session();
            """);
        faults = Map.of(
                "kill", "508",
                "pause", "508",
                "partition", "509",
                "power loss", "512",
                "clock skew", "520");
    }

    @Override
    public Optional<Object> ownOptions() {
        return Optional.of(new DatabaseOptions());
    }

    /** Another setting makes another thing of it, of which the ledger knows nothing. */
    @Override
    public String target(Options options) {
        Map<String, String> settings = options.ownIfTaken(DatabaseOptions.class)
                .map(DatabaseOptions::settings)
                .orElse(Map.of());
        return product(options)
                + settings.entrySet().stream()
                        .map(s -> "," + s.getKey() + "=" + s.getValue())
                        .collect(Collectors.joining());
    }

    private static String product(Options options) {
        return options.targetGiven()
                .orElseGet(() -> options.at().stream()
                        .findFirst()
                        .map(at -> Dialect.of(at.jdbc()).target)
                        .orElse(POSTGRES));
    }

    /** Of what is started; the other one is MariaDB, or MySQL. */
    public boolean isPostgres(Options options) {
        return product(options).equals(POSTGRES);
    }

    @Override
    public boolean takesBinary(Options options) {
        return true;
    }

    @Override
    public boolean takesAt(Options options) {
        return true;
    }

    @Override
    public Optional<String> announcement(Options options) {
        return options.at().stream()
                .filter(at -> Secrets.mask(at.jdbc()).contains("=***"))
                .findFirst()
                .map(at -> "--at has a secret, which the process list shows: move it to " + Address.PARAMETERS);
    }

    @Override
    public List<SeededDefect> defects(Repository repository) {
        return Defect.all(name());
    }

    /** One server, whose links are those of its clients. */
    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        return new ByHand.Built<>(Database.cluster(c), "Database.cluster(c)")
                .with(withFaults, "links()", Database::links)
                .with(withFaults && LossyDisks.unavailable(c).isEmpty(), "onLossyDisks()", Database::onLossyDisks)
                .then("start()", Database::start);
    }
}
