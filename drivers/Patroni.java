//DESCRIPTION ./jbang run_all.java 551-599 --target patroni --choose replication=asynchronous

import static java.nio.charset.StandardCharsets.UTF_8;

import driver.Place;
import driver.SqlServer;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** PostgreSQL under Patroni. Each node also has a member of etcd, so that a node that is cut off loses the quorum. */
public class Patroni implements SqlServer {
    /** Patroni exits if it meets an etcd that has not decided on its version yet. */
    private static final String AFTER_ETCD = """
        version() { printf 'GET /version HTTP/1.0\\r\\n\\r\\n' >&3 && cat <&3; }
        until version 2>/dev/null 3<>"/dev/tcp/$0" | grep -q 'etcdcluster":"3.[1-9]'; do sleep 0.2; done
        exec "$@"
        """;

    private final String password = UUID.randomUUID().toString();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static String replication(Place node) {
        return node.choose("replication", "strict", "synchronous", "asynchronous");
    }

    /** With asynchronous replication, a replica that is behind may also win the election after a restart of all nodes. */
    @Override
    public Set<Guarantee> guarantees(Place node) {
        return replication(node).equals("asynchronous")
                ? Set.of(Guarantee.FRESH_READS)
                : EnumSet.allOf(Guarantee.class);
    }

    @Override
    public List<String> ports() {
        return List.of("client", "api", "etcd", "etcd-peer");
    }

    @Override
    public boolean showsUnreplicatedCommits() {
        return true;
    }

    @Override
    public boolean refusesRoot() {
        return true;
    }

    @Override
    public List<String> command(Place node, List<Integer> members) throws IOException {
        String patroni = node.installed(node.program("patroni"), "pipx install 'patroni[etcd3,psycopg3]'");

        String text = """
            scope: casebook
            name: n%1$d
            restapi:
              listen: "%2$s"
              connect_address: "%2$s"
              authentication: {username: operator, password: "%3$s"}
            etcd3: {hosts: "%4$s", use_proxies: true}
            watchdog: {mode: "off"}
            bootstrap:
              dcs:
                ttl: 20
                loop_wait: 1
                retry_timeout: 4
                synchronous_mode: %5$b
                synchronous_mode_strict: %6$b
                postgresql: {use_pg_rewind: true}
              initdb: [data-checksums, no-sync, {encoding: UTF8}, {locale: C}, {wal-segsize: "1"}]
            postgresql:
              listen: "%7$s"
              connect_address: "%7$s"
              bin_dir: '%8$s'
              data_dir: '%9$s/data'
              pgpass: '%9$s/pgpass'
              basebackup: {checkpoint: fast}
              remove_data_directory_on_rewind_failure: true
              authentication:
                superuser: {username: postgres, password: "%3$s"}
                replication: {username: replicator, password: "%3$s"}
              parameters:
                unix_socket_directories: ""
                dynamic_shared_memory_type: mmap
                shared_buffers: 16MB
                deadlock_timeout: 20ms
                wal_retrieve_retry_interval: 500ms
                password_encryption: md5
              pg_hba: ["host all,replication all all md5"]
            """.formatted(
                        node.id(),
                        node.at("api"),
                        password,
                        node.at("etcd"),
                        !replication(node).equals("asynchronous"),
                        replication(node).equals("strict"),
                        node.at("client"),
                        postgres(node).replace("'", "''"),
                        node.folder().toString().replace("'", "''"));
        return List.of(
                "bash",
                "-c",
                AFTER_ETCD,
                node.at("etcd").replace(':', '/'),
                patroni,
                "" + Files.writeString(node.folder().resolve("patroni.yml"), text));
    }

    /** The folder of PostgreSQL's programs. Debian keeps them off the PATH. */
    private static String postgres(Place node) {
        String rewind = Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
                .flatMap(Stream::of)
                .map(release -> new File(release, "bin/pg_rewind"))
                .filter(File::canExecute)
                .map(File::getPath)
                .max(Comparator.naturalOrder())
                .orElse("pg_rewind");
        return Objects.toString(
                Path.of(node.installed(rewind, "apt install postgresql")).getParent(), "");
    }

    @Override
    public List<List<String>> sidecars(Place node, List<Integer> members) {
        String cluster = members.stream()
                .map(id -> "n" + id + "=http://" + node.member(id).at("etcd-peer"))
                .collect(Collectors.joining(","));
        return List.of(List.of(
                node.installed("etcd", "apt install etcd-server"),
                "--name=n" + node.id(),
                "--data-dir=" + node.folder().resolve("etcd"),
                "--logger=zap",
                "--log-level=error",
                "--pre-vote",
                "--listen-client-urls=http://" + node.at("etcd"),
                "--advertise-client-urls=http://" + node.at("etcd"),
                "--listen-peer-urls=http://" + node.at("etcd-peer"),
                "--initial-advertise-peer-urls=http://" + node.at("etcd-peer"),
                "--initial-cluster=" + cluster));
    }

    /** A synchronous cluster can fail over only once it has published its synchronous standby. */
    @Override
    public void afterStart(Place node, List<Integer> members) throws Exception {
        String cluster = send(request(node, "/cluster"));
        if (!replication(node).equals("asynchronous") && !cluster.contains("sync_standby"))
            throw new IOException("no synchronous standby in " + cluster);
    }

    @Override
    public String url(Place node) {
        return "jdbc:postgresql://" + node.at("client") + "/postgres?user=postgres&password=" + password;
    }

    /** Patroni picks the successor: in a synchronous mode it accepts only the synchronous standby. */
    @Override
    public void transferLeadership(Place leader, Place successor) throws Exception {
        send(request(leader, "/switchover")
                .POST(HttpRequest.BodyPublishers.ofString("{\"leader\": \"n" + leader.id() + "\"}")));
    }

    private HttpRequest.Builder request(Place node, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + node.at("api") + path))
                .timeout(Duration.ofSeconds(30))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(("operator:" + password).getBytes(UTF_8)));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        var answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) throw new IOException(answer.statusCode() + " " + answer.body());
        return answer.body();
    }
}
