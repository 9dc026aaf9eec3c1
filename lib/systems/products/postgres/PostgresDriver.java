package systems.products.postgres;

import cluster.Interruptible;
import cluster.NewFiles;
import cluster.Node;
import cluster.OlderRelease;
import cluster.Port;
import deploy.Deployment;
import deploy.Launch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Options;
import kit.Skipped;
import kit.Together;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.os.Sockets;
import search.Choices;
import systems.database.Address;
import systems.database.Driver;
import systems.database.Feed;
import systems.database.Server;

/** PostgreSQL from Maven Central, or by {@code --binary}, as processes of one case. */
public final class PostgresDriver implements Driver {
    public static final String USUAL_VERSION = "18.6.0";
    /** Settings for logical replication; a subscriber that lost its publisher tries again soon. */
    public static final Map<String, String> FEED = Map.of("wal_level", "logical", "wal_retrieve_retry_interval", "200");

    /** Shared memory in its folder, where nothing stays of a server that was killed. */
    static final Map<String, String> SETTINGS = Map.of(
            "listen_addresses", "127.0.0.1", "unix_socket_directories", "", "dynamic_shared_memory_type", "mmap");

    private final Case c;
    private final Deployment deployment;
    private final Map<String, String> settings;
    private final PostgresInstallation postgres;

    /** @param release else the one that the command line names; @param settings of the servers, in the words of PostgreSQL */
    public PostgresDriver(Case c, Deployment deployment, Optional<String> release, Map<String, String> settings) {
        this.c = c;
        this.deployment = deployment;
        this.settings = new TreeMap<>(SETTINGS);
        if (Choices.isHunt(c)) this.settings.putAll(PostgresSettings.drawn(deployment));
        this.settings.putAll(settings);
        postgres = new PostgresInstallation(c, release);
    }

    @Override
    public Server primary(Path folder) {
        return server(folder, Map.of());
    }

    /** It begins with the same files as the primary did, and gets from there all that came after. */
    @Override
    public Server replica(Server primary, Path folder) {
        Node node = primary.process().orElseThrow();
        String link = deployment.link(folder.getFileName().toString(), node.id(), "wal", node.address());
        String connection = primary.connection()
                .replace(
                        "port=" + primary.port(),
                        "port=" + Sockets.address(link).getPort());
        return server(folder, Map.of("primary_conninfo", connection));
    }

    @Override
    public OlderRelease older(Options options) {
        Optional<Path> installation = options.olderVersion()
                .map(postgres::released)
                .or(() -> options.olderBinary().map(PostgresInstallation::installed));
        if (installation.isEmpty()) return Driver.super.older(options);
        Path older = postgres.account
                .reachable(installation.get(), c.workspace().freshDataFolder("older"))
                .resolve(PostgresInstallation.PROGRAM);
        if (PostgresInstallation.major(ChildProcess.output(List.of(older.toString(), "--version"))) != postgres.major)
            throw new Skipped("PostgreSQL " + postgres.major + " does not start on the files of another major version");
        return OlderRelease.ofPrograms(older, postgres.programs.resolve(PostgresInstallation.PROGRAM));
    }

    /** The publication, the subscription and its slot are all called feed. */
    @Override
    public void subscribe(Server from, Server to, String schema, List<String> tables) {
        to.run(List.of("create schema " + schema));
        List<String> making = tables.stream()
                .map(table -> "create table " + schema + "." + table)
                .toList();
        List<String> names =
                tables.stream().map(table -> schema + "." + table.split(" ")[0]).toList();
        List.of(from, to).forEach(server -> server.run(making));
        from.run(List.of("create publication feed for table " + String.join(", ", names)));
        to.run(List.of("create subscription feed connection '%s' publication feed with (copy_data = false%s)"
                .formatted(from.connection(), postgres.major >= 17 ? ", failover = true" : "")));
    }

    @Override
    public void dump(Server from, Server to, String schema) {
        String file = c.workspace().freshDataFolder("dump").resolve("dump").toString();
        client("pg_dump", from, "--format=custom", "--schema=" + schema, "--file=" + file);
        client("pg_restore", to, "--exit-on-error", file);
    }

    private void client(String name, Server server, String... words) {
        var login = Stream.of(
                tool(name),
                "--dbname=host=127.0.0.1 dbname=postgres port=" + server.port(),
                "-U" + PostgresInstallation.USER);
        List<String> line = Stream.concat(login, Stream.of(words)).toList();
        ChildProcess.output(ChildProcess.of(line), Map.of("PGPASSWORD", postgres.password));
    }

    /** A client program of the server's release: beside the server, or else on the PATH. */
    private String tool(String name) {
        return Stream.concat(
                        Stream.of(postgres.programs.resolve("bin").resolve(name)),
                        OperatingSystem.onPath(name).stream())
                .filter(Files::isExecutable)
                .map(Path::toString)
                .filter(file ->
                        PostgresInstallation.major(ChildProcess.output(List.of(file, "--version"))) == postgres.major)
                .findFirst()
                .orElseThrow(() -> new Skipped("no " + name + " of PostgreSQL " + postgres.major + " is on the PATH"));
    }

    @Override
    public Optional<Feed> feed(String name) {
        return "logical".equals(settings.get("wal_level")) ? Optional.of(new PostgresFeed(name)) : Optional.empty();
    }

    /** Follows the manual's "Making a Base Backup Using the Low Level API". A slot keeps the log meanwhile. */
    @Override
    public void take(Server from, Path folder) {
        Path live = c.workspace()
                .dataFolder()
                .resolve(from.process().orElseThrow().id())
                .resolve("data");
        Path data = folder.resolve("data");
        String start = postgres.major < 15 ? "pg_start_backup('', true, false)" : "pg_backup_start('', true)";
        String stop = postgres.major < 15 ? "pg_stop_backup(false)" : "pg_backup_stop(false)";
        Unchecked.run("cannot back up " + live, () -> {
            try (var connection = from.address().connect();
                    var sql = connection.createStatement()) {
                sql.execute("select pg_create_physical_replication_slot('backup', true, true)");
                sql.execute("select " + start);
                copyLive(live, data);
                var end = sql.executeQuery("select labelfile from " + stop);
                end.next();
                Files.writeString(data.resolve("backup_label"), end.getString(1));
                for (String left : List.of("postmaster.pid", "pg_replslot", "pg_wal"))
                    Leftovers.deleteTree(data.resolve(left));
                Files.createDirectory(data.resolve("pg_replslot"));
                copyLive(live.resolve("pg_wal"), data.resolve("pg_wal"));
                // fails if a crash has taken the slot, and perhaps the log, during the copy
                sql.execute("select pg_drop_replication_slot('backup')");
            }
        });
    }

    /** On a virtual thread, a slow disk would hold up the clients that share its carrier. */
    private static void copyLive(Path from, Path to) {
        try (var thread = Executors.newSingleThreadExecutor()) {
            Together.result(thread.submit(() -> NewFiles.copy(from, to)));
        }
    }

    @Override
    public Server restore(Path folder, Deployment place) {
        return server(folder, place);
    }

    private Server server(Path folder, Map<String, String> own) {
        String name = folder.getFileName().toString();
        Path data = folder.resolve("data");
        NewFiles.copy(postgres.empty.resolve("data"), data);
        Unchecked.run("cannot prepare " + name, () -> {
            if (!own.isEmpty()) Files.createFile(data.resolve("standby.signal"));
            var conf = new StringBuilder();
            own.forEach((key, value) ->
                    conf.append(key).append(" = '").append(value).append("'\n"));
            Files.writeString(data.resolve("postgresql.auto.conf"), conf);
        });
        return server(folder, deployment);
    }

    /** Prepares a server on the data that the folder has. */
    private Server server(Path folder, Deployment place) {
        Port port = Port.free();
        List<String> line = command(folder.resolve("data"), port);
        var node = place.add(
                folder.getFileName().toString(),
                _ -> Launch.of(line).onPorts(List.of(port)).refusingRoot(true));
        var address = new Address(
                "jdbc:postgresql://" + port.address() + "/postgres", PostgresInstallation.USER, postgres.password);
        return new Server(address, Optional.of(node));
    }

    private List<String> command(Path data, Port port) {
        List<String> line = new ArrayList<>(List.of(
                postgres.programs.resolve(PostgresInstallation.PROGRAM).toString(),
                "-D",
                data.toString(),
                "-p",
                String.valueOf(port.number())));
        settings.forEach((name, value) -> line.addAll(List.of("-c", name + "=" + value)));
        return Interruptible.command(line);
    }

    @Override
    public Map<String, String> maintenance() {
        return Map.of(
                "checkpoint",
                "checkpoint",
                "vacuum",
                "vacuum (freeze, analyze) lists",
                "rewrite-table",
                "vacuum full lists",
                "reindex",
                "reindex table concurrently lists");
    }
}
