package systems.database;

import cluster.Cluster;
import cluster.Node;
import cluster.Wait;
import cluster.Wait.Seen;
import deploy.Deployment;
import fault.Injected;
import history.transactions.Level;
import hunt.Target;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import kit.Case;
import kit.ChildCase;
import kit.SetupError;
import kit.Skipped;
import search.Choices;
import systems.quorum.JudgedCluster;

/** A database for one case, in a schema of its own (docs/contracts/transactions.md): servers that take writes, and replicas that can only be read. */
public final class DatabaseCluster extends JudgedCluster {
    final List<Server> servers;
    private final UnaryOperator<Connection> between;
    private final Bounds bounds;
    private final DamageWatch damage;
    private final AtomicInteger clients = new AtomicInteger();
    private final AtomicInteger stories = new AtomicInteger();
    private volatile List<Server> writable;
    /** Null for a database of {@code --at}. */
    private Driver driver;
    /** Null where it was refused: the reaper removes what there may be. */
    private Schema schema;

    private Story story;
    private final Map<Server, DatabaseNode> nodes = new HashMap<>();
    /** The address at which sessions find a server, where a link stands before it. */
    private final Map<Server, Address> linked = new HashMap<>();
    /** The node that {@link #restart} starts. */
    private DatabaseNode down;

    /** @param servers in any order; at least one takes writes; @param between what stands between the clients and their connections */
    public DatabaseCluster(Case c, Deployment deployment, List<Server> servers, UnaryOperator<Connection> between) {
        super(c, deployment);
        Optional<String> parameters = c.options().environment(Address.PARAMETERS);
        this.servers = servers.stream()
                .map(server -> server.process().isPresent()
                        ? server
                        : parameters
                                .map(server.address()::with)
                                .map(Server::standing)
                                .orElse(server))
                .toList();
        consistsOf(new Cluster(
                servers.stream().map(Server::process).flatMap(Optional::stream).toList()));
        this.between = between;
        damage = new DamageWatch(c);
        bounds = new Bounds(c.options().timeScale());
        servers.stream().filter(server -> server.process().isPresent()).forEach(this::manage);
    }

    private void manage(Server server) {
        Node process = server.process().orElseThrow();
        boolean first = deployment.ids().isEmpty() || deployment.node(1).process() == process;
        nodes.put(
                server,
                deployment.manage(first ? "primary" : "replica", new DatabaseNode(c, server, damage, bounds.ready())));
        if (servers.size() > 1 || !deployment.hasLinks()) return;
        Address direct = server.address();
        String url = direct.url().replace(process.address(), deployment.linkFromClients(process));
        linked.put(server, new Address(url, direct.user(), direct.password()));
    }

    /** Starts what does not run yet, and waits until it answers. The driver is null for servers of {@code --at}. */
    public void start(Driver theirs) {
        driver = theirs;
        launch();
        // equal notes are printed once, and each server of a hunt has another address
        servers.forEach(server ->
                c.note("database: " + server.described() + (Choices.isHunt(c) ? "" : " at " + server.address())));
        c.runsRelease(servers.getFirst().described());
        writable = servers.stream().filter(Server::takesWrites).toList();
        if (writable.isEmpty())
            throw new SetupError("--at " + servers.getFirst().address()
                    + " accepts no writes: add the primary, or use a user with write access");
        if (processes.nodes().isEmpty()) Reactions.requireNone(address());
        schema = Schema.made(c, address());
        c.served();
    }

    private void launch() {
        c.closeAtEnd(this);
        servers.stream()
                .filter(nodes::containsKey)
                .forEach(server -> nodes.get(server).launch());
        servers.forEach(server -> server.process()
                .ifPresent(node -> Wait.until(
                        node.id() + " answers",
                        bounds.ready(),
                        node,
                        () -> server.objection().map(Seen::<Boolean>notYet).orElseGet(() -> Seen.done(true)))));
        servers.forEach(damage::started);
    }

    /** Starts a further server, which gets the schema of this database and no other one. */
    private DatabaseCluster beside(String name, Function<Path, Server> prepare) {
        if (driver == null) throw new Skipped("it starts a second server, which is not possible with --at");
        Path folder = c.workspace().freshDataFolder(name);
        deployment.onLossyDisks(false).useFolders(List.of(folder));
        return beside(deployment, prepare.apply(folder));
    }

    /** Starts a server that was prepared in this deployment, and has the schema of this database. */
    DatabaseCluster beside(Deployment place, Server server) {
        var other = new DatabaseCluster(c, place, List.of(server), between);
        other.launch();
        other.writable = other.servers;
        other.schema = schema;
        return other;
    }

    /**
     * Makes tables, and starts a server that applies their changes. It needs a database {@code withChangeFeed()}.
     * @param tables such as {@code "orders (id bigint primary key)"}
     */
    public DatabaseCluster subscriber(List<String> tables) {
        DatabaseCluster subscriber = beside("subscriber", folder -> driver.primary(folder));
        driver.subscribe(writable.getFirst(), subscriber.writable.getFirst(), schema.name(), tables);
        String last = "select count(*) from " + tables.getLast().split(" ")[0];
        try (Session session = subscriber.session()) {
            Wait.until("the subscriber has the tables", bounds.fed(), subscriber.processes, () -> {
                Outcome asked = session.transact(Level.READ_COMMITTED, t -> t.number(last));
                return Seen.when(asked.isCommitted(), asked.said());
            });
        }
        return subscriber;
    }

    /** Dumps the database while it runs, and loads the dump into a new server. */
    public DatabaseCluster restoredFromDump() {
        DatabaseCluster restored = beside("from-dump", folder -> driver.primary(folder));
        driver.dump(writable.getFirst(), restored.writable.getFirst(), schema.name());
        return restored;
    }

    /** Backs up the files of the database while it runs, and starts a new server on them. */
    public DatabaseCluster restoredFromFiles() {
        return beside("from-files", folder -> {
            driver.take(writable.getFirst(), folder);
            return driver.restore(folder, deployment);
        });
    }

    /** Clients write to the replica from now on, which the case has promoted. Returns that server. */
    public Server failOver() {
        writable = List.of(servers.getLast());
        return writable.getFirst();
    }

    /** Who is to blame where a client waits in vain. */
    Wait.Server processes() {
        return processes;
    }

    /** This database with the workload of a hunt. */
    public Target huntTarget() {
        return new DatabaseTarget(this, driver);
    }

    void checkForCrashes() {
        damage.checkForCrashes();
    }

    public Bounds bounds() {
        return bounds;
    }

    /** Of the server that takes writes. */
    Address address() {
        return writable.getFirst().address();
    }

    /** A client; the next one is another server's, if there are several. */
    public Session session() {
        int client = clients.getAndIncrement();
        return session(writable.get(client % writable.size()), client);
    }

    private Session session(Server server, int client) {
        try {
            return opened(server, client);
        } catch (SQLException e) {
            processes.requireAlive();
            throw Refusal.of(server.address(), e);
        }
    }

    private Session opened(Server server, int client) throws SQLException {
        Address address = linked.getOrDefault(server, server.address());
        return new Session(
                between.apply(address.connect()), address.dialect(), schema.name(), client + 1, damage::failed);
    }

    /** As {@link #session()}, for a client that expects outages. */
    Session connect() throws SQLException {
        int client = clients.getAndIncrement();
        return opened(writable.get(client % writable.size()), client);
    }

    Statements connectForStatements() throws SQLException {
        Address address = linked.getOrDefault(writable.getFirst(), address());
        return Statements.on(between.apply(address.connect()), address.dialect(), schema.name(), damage::failed);
    }

    /** A client that reads a replica. The case is skipped where there is none. */
    public Session replica() {
        Server replica = servers.stream()
                .filter(server -> !writable.contains(server))
                .findFirst()
                .orElseThrow(() -> new Skipped("it needs a replica: list one in --at, after the primary"));
        return session(replica, clients.getAndIncrement());
    }

    /** Transactions of this level whose steps the case tells. It ends the story before it. */
    public Story story(Level level) {
        if (story != null) story.close();
        return story = c.closeAtEnd(new Story(c, this, level, stories.incrementAndGet()));
    }

    /** Clients that begin at once, and do the same so many times each. */
    public Crowd crowd(int clientCount, int turns, Crowd.Turn turn) {
        return c.closeAtEnd(new Crowd(this, clientCount, turns, c.random().split(), turn));
    }

    /** Another case that judges the same server, by its address, in a JVM of its own. */
    public ChildCase judgedBy(String number, String name) {
        String[] url = address().url().split("\\?", 2); // parameters may be secret, and a command line is public
        List<String> options = new ArrayList<>(List.of("--at", url[0], "--yes"));
        c.options().defects().forEach(defect -> options.addAll(List.of("--defect", defect)));
        return ChildCase.start(
                c,
                number,
                name,
                Map.of(
                        Address.USER,
                        address().user(),
                        Address.PASSWORD,
                        address().password(),
                        Address.PARAMETERS,
                        url.length > 1 ? url[1] : ""),
                options.toArray(String[]::new));
    }

    /** SIGKILL to all processes of the server that takes writes. The case is skipped where it is not ours to kill. */
    public void kill() {
        down = own();
        down.kill();
    }

    /** As {@link #kill}, and what the server did not fsync is gone, too. Of a database {@code onLossyDisks()}. */
    public void losePower() {
        down = own();
        down.losePower();
    }

    /** The clock of the server that takes writes is so much ahead, or behind for less than nothing, until that is undone. */
    public Injected clock(Duration ahead) {
        return own().clock(ahead);
    }

    private DatabaseNode own() {
        return Optional.ofNullable(nodes.get(writable.getFirst()))
                .orElseThrow(() -> new Skipped("it kills the server, which is not allowed with --at"));
    }

    /** Starts it again and waits until it answers. */
    public void restart() {
        DatabaseNode node = down == null ? own() : down;
        if (!node.runs()) node.launch();
        node.awaitReady();
    }

    @Override
    public List<String> whereabouts() {
        return servers.stream().flatMap(server -> server.whereabouts().stream()).toList();
    }

    @Override
    protected void judgeAtEnd() {
        if (schema == null) return;
        damage.checkForCrashes();
        super.judgeAtEnd();
    }

    @Override
    protected void end() {
        if (story != null) story.close();
        if (schema != null && processes.nodes().isEmpty()) schema.remove(between);
        servers.reversed().forEach(Server::end);
    }
}
