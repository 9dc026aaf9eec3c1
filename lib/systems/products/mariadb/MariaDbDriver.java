package systems.products.mariadb;

import cluster.NewFiles;
import cluster.OlderRelease;
import cluster.Port;
import cluster.Program;
import deploy.Deployment;
import deploy.Launch;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Digests;
import kit.Options;
import kit.Skipped;
import kit.Surroundings;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.text.Secrets;
import search.Choices;
import systems.database.Address;
import systems.database.Driver;
import systems.database.Server;

/** MariaDB or MySQL from the PATH, or by {@code --binary}, as a process of one case. */
public final class MariaDbDriver implements Driver {
    /** Settings for a binary log whose readers find their place by transaction ids; the loose ones are MySQL's. */
    public static final Map<String, String> FEED = Map.of(
            "log-bin",
            "feed",
            "relay-log",
            "relay",
            "binlog-format",
            "row",
            "relay-log-recovery",
            "ON",
            "loose-gtid-mode",
            "ON",
            "loose-enforce-gtid-consistency",
            "ON");

    private static final String USER = "casebook";
    private final Case c;
    private final Deployment deployment;
    private final Map<String, String> settings;
    private final Path program;
    private final String version;
    private final boolean isMariaDb;
    private final String asUser = "--user=" + System.getProperty("user.name");
    /** MySQL takes at most 32 characters for replication. */
    private final String password = UUID.randomUUID().toString().replace("-", "");

    /** @param settings of the server, in its own words */
    public MariaDbDriver(Case c, Deployment deployment, Map<String, String> settings) {
        this.c = c;
        this.deployment = deployment;
        this.settings = new LinkedHashMap<>(Choices.isHunt(c) ? MariaDbSettings.drawn(deployment) : Map.of());
        this.settings.putAll(settings);
        boolean mysql = c.options().targetGiven().equals(Optional.of("mysql"));
        String name = c.options().binary().map(Path::toString).orElse(mysql ? "mysqld" : "mariadbd");
        // the server finds its plugins by its real path
        program = c.options()
                .binary()
                .filter(Files::isExecutable)
                .or(() -> OperatingSystem.onPath(name))
                .map(found -> Unchecked.get(
                        () -> Program.executable("--binary", found).toRealPath()))
                .orElseThrow(() -> new Skipped(c.options()
                        .binary()
                        .map(Program::whyNoProgram)
                        .orElse("there is no " + name + ": install " + (mysql ? "mysql-server" : "mariadb-server")
                                + ", or name the program by --binary")));
        version = ChildProcess.output(List.of(program.toString(), "--version"));
        isMariaDb = version.contains("MariaDB");
        if (mysql && isMariaDb) throw new Skipped(program + " is MariaDB: name a mysqld of MySQL by --binary");
        Secrets.keep(password);
    }

    @Override
    public Server primary(Path folder) {
        String kept = "mariadb-"
                + Digests.sha256(version.getBytes(StandardCharsets.UTF_8)).substring(0, 12);
        Path cache = Surroundings.programs(c.repository()).resolve(kept);
        Path empty = NewFiles.of(cache, c.workspace().dataFolder(), this::make);
        Path data = NewFiles.copy(empty.resolve("data"), folder.resolve("data"));
        Unchecked.run(() -> Files.deleteIfExists(data.resolve("auto.cnf"))); // each server draws an id of its own
        return server(folder, deployment);
    }

    private void make(Path folder) {
        List<String> line = new ArrayList<>(
                isMariaDb
                        ? List.of(
                                tool("mariadb-install-db"),
                                "--no-defaults",
                                "--skip-test-db",
                                "--basedir=" + installation())
                        : List.of(program.toString(), "--no-defaults", "--initialize-insecure"));
        line.addAll(List.of("--datadir=" + folder.resolve("data"), asUser));
        ChildProcess.output(line);
    }

    @Override
    public OlderRelease older(Options options) {
        return options.olderBinary()
                .map(older -> OlderRelease.ofPrograms(older, program))
                .orElseGet(() -> Driver.super.older(options));
    }

    private Path installation() {
        return program.getParent().getParent();
    }

    /** A program from beside the server or a folder next to it, as packages and archives have it. */
    private Optional<String> findTool(String name) {
        return Stream.of("bin", "sbin", "scripts")
                .map(place -> installation().resolve(place).resolve(name))
                .filter(Files::isExecutable)
                .findFirst()
                .or(() -> OperatingSystem.onPath(name))
                .map(Path::toString);
    }

    private String tool(String name) {
        return findTool(name)
                .orElseThrow(() -> new Skipped(name + " is neither beside " + program + " nor on the PATH"));
    }

    private Server server(Path folder, Deployment place) {
        Path sockets = c.workspace().freshDataFolder("sockets");
        Path first = sockets.resolve("first.sql");
        Unchecked.run(() -> Files.writeString(first, """
            set sql_log_bin = 0;
            create user if not exists %1$s@'%%' identified by '%2$s';
            grant all on *.* to %1$s@'%%';
            alter user root@localhost identified by '%2$s';
            """.formatted(USER, password)));
        Port port = Port.free();
        List<String> line = new ArrayList<>(List.of(
                program.toString(),
                "--no-defaults",
                asUser,
                "--datadir=" + folder.resolve("data"),
                "--bind-address=127.0.0.1",
                "--port=" + port.number(),
                "--loose-mysqlx=OFF", // a plugin of MySQL alone, which listens on every address (mysqlx_bind_address)
                "--server-id=" + port.number(),
                "--socket=" + sockets.resolve("socket"),
                "--pid-file=" + sockets.resolve("pid"),
                "--skip-name-resolve",
                "--init-file=" + first));
        settings.forEach((name, value) -> line.add("--" + name + "=" + value));
        var node =
                place.add(folder.getFileName().toString(), _ -> Launch.of(line).onPorts(List.of(port)));
        // without TLS, MySQL's caching_sha2_password needs the server's key, which the connector fetches only if let
        String url = "jdbc:mariadb://" + port.address() + "/?allowPublicKeyRetrieval=true";
        return new Server(new Address(url, USER, password), Optional.of(node));
    }

    @Override
    public Server replica(Server primary, Path folder) {
        throw new Skipped("replicas are only started for PostgreSQL; --at takes your addresses, the primary first");
    }

    /** The subscriber reads the binary log from its beginning, where it finds the schema and the tables, too. */
    @Override
    public void subscribe(Server from, Server to, String schema, List<String> tables) {
        from.run(tables.stream()
                .map(table -> "create table " + schema + "." + table)
                .toList());
        String source = "%1$s_host = '127.0.0.1', %1$s_port = %2$s, %1$s_user = '%3$s', %1$s_password = '%4$s',"
                + " %1$s_connect_retry = 1";
        String change = isMariaDb
                ? "change master to master_use_gtid = slave_pos, " + source
                : "change replication source to source_auto_position = 1, get_source_public_key = 1,"
                        + " source_retry_count = 1000, " + source;
        String prefix = isMariaDb ? "master" : "source";
        to.run(List.of(change.formatted(prefix, from.port(), USER, password), "start replica"));
    }

    @Override
    public void dump(Server from, Server to, String schema) {
        Path file = c.workspace().freshDataFolder("dump").resolve("dump.sql");
        String dump = isMariaDb ? "mariadb-dump" : "mysqldump";
        run(client(dump, from, "--single-transaction", "--result-file=" + file, "--databases", schema));
        run(client(isMariaDb ? "mariadb" : "mysql", to).redirectInput(file.toFile()));
    }

    @Override
    public boolean hasBackupTools() {
        return !isMariaDb || findTool("mariadb-backup").isPresent();
    }

    /** Uses mariadb-backup, or MySQL's clone plugin. */
    @Override
    public void take(Server from, Path folder) {
        if (isMariaDb) {
            run(client("mariadb-backup", from, "--backup", "--target-dir=" + folder.resolve("data")));
        } else {
            installClonePlugin(from);
            from.run(List.of("clone local data directory = '" + folder.resolve("data") + "'"));
        }
    }

    private static void installClonePlugin(Server server) {
        Unchecked.run("cannot install the clone plugin", () -> {
            try (var connection = server.address().connect();
                    var sql = connection.createStatement()) {
                if (!sql.executeQuery("select 1 from information_schema.plugins where plugin_name = 'clone'")
                        .next()) sql.execute("install plugin clone soname 'mysql_clone.so'");
            }
        });
    }

    @Override
    public Server restore(Path folder, Deployment place) {
        String target = "--target-dir=" + folder.resolve("data");
        if (isMariaDb) ChildProcess.output(List.of(tool("mariadb-backup"), "--no-defaults", "--prepare", target));
        return server(folder, place);
    }

    private ProcessBuilder client(String name, Server server, String... words) {
        var login = Stream.of(
                tool(name),
                "--no-defaults",
                "--protocol=tcp",
                "--host=127.0.0.1",
                "--port=" + server.port(),
                "--user=" + USER);
        return ChildProcess.of(Stream.concat(login, Stream.of(words)).toList());
    }

    private void run(ProcessBuilder client) {
        ChildProcess.output(client, Map.of("MYSQL_PWD", password));
    }

    @Override
    public Map<String, String> maintenance() {
        return Map.of("checkpoint", "flush engine logs", "rewrite-table", "alter table lists force");
    }
}
