package systems.database;

import cluster.LossyDisks;
import java.util.HashSet;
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
import kit.cli.OptionsShown;
import kit.text.Secrets;
import systems.Database;
import systems.database.planted.Defect;

/** Databases that keep transactions apart: PostgreSQL, MariaDB, MySQL, and whatever speaks as one of them does. */
public final class ThisSystem implements TestedSystem {
    private static final String POSTGRES = "postgres";
    private static final List<String> PRODUCTS = List.of(POSTGRES, "mariadb", "mysql");

    @Override
    public String kind() {
        return "database";
    }

    @Override
    public NumberRange numbers() {
        return new NumberRange(500, 520);
    }

    @Override
    public List<String> products() {
        return PRODUCTS;
    }

    @Override
    public Set<String> flags() {
        Set<String> flags = new HashSet<>(OptionsShown.flagsOf(new DatabaseOptions()));
        flags.addAll(List.of("--time-scale", "--minutes", "--moment"));
        return HuntOptions.flagsAnd(flags);
    }

    @Override
    public Optional<Object> ownOptions() {
        return Optional.of(new DatabaseOptions());
    }

    @Override
    public List<String> targets(Repository repository) {
        return PRODUCTS;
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
    public boolean hasVersions(String target) {
        return target.equals(POSTGRES);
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

    @Override
    public Optional<String> builder() {
        return Optional.of("Database");
    }

    @Override
    public Optional<ByHand> byHand() {
        return Optional.of(new ByHand(ThisSystem::startByHand, """
            import systems.*;
            import systems.database.*;
            var database = cluster;
            var session = cluster.session();
            """));
    }

    /** One server, whose links are those of its clients. */
    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        return new ByHand.Built<>(Database.cluster(c), "Database.cluster(c)")
                .with(withFaults, "links()", Database::links)
                .with(withFaults && LossyDisks.unavailable(c).isEmpty(), "onLossyDisks()", Database::onLossyDisks)
                .then("start()", Database::start);
    }

    @Override
    public Map<String, String> faults() {
        return Map.of("kill", "508", "pause", "508", "partition", "509", "power loss", "512", "clock skew", "520");
    }
}
