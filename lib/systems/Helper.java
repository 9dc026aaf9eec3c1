package systems;

import cluster.Node;
import deploy.Deployment;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import kit.Case;
import systems.database.Server;
import systems.kafka.OneBroker;
import systems.products.postgres.PostgresDriver;
import systems.redis.RedisStore;
import systems.s3.LentS3;
import systems.s3.S3Bucket;
import systems.service.ServiceNode;

/**
 * A real server beside those that a case judges, such as the queue between an API and its workers. It is ready, ends
 * with the case, and can be broken as any node can.
 */
public final class Helper extends ServiceNode {
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(20);
    private final String url;
    private final String user;
    private final String password;

    /** @param url with {@code %s} for its address */
    private Helper(Case c, Node server, Callable<Boolean> ready, String url, String user, String password) {
        super(c, server, ready, START_LIMIT, STOP_LIMIT);
        this.url = url;
        this.user = user;
        this.password = password;
    }

    /** Redis from Maven Central, which still has its keys after a kill. */
    public static Helper redis(Case c) {
        var redis = RedisStore.own(c);
        return new Helper(
                c, redis.node().process(), () -> "PONG".equals(redis.store().ping()), "redis://%s", "", "");
    }

    /** Apache Kafka, one node. It tells clients its own address, so that its links cannot be cut: pause or kill it. */
    public static Helper kafka(Case c) {
        var kafka = c.settingUp(() -> OneBroker.start(c, "kafka"));
        return new Helper(c, kafka.process(), kafka::answers, "%s", "", "");
    }

    /** PostgreSQL with an empty database {@code postgres}. */
    public static Helper postgres(Case c) {
        Path folder = c.workspace().freshDataFolder("postgres");
        var deployment = Deployment.local(c);
        deployment.useFolders(List.of(folder));
        // a hunt draws its other settings, but the servers under test rely on its commits
        Map<String, String> durable = Map.of("synchronous_commit", "on");
        Server server =
                new PostgresDriver(c, deployment, Optional.of(PostgresDriver.USUAL_VERSION), durable).primary(folder);
        Node node = server.process().orElseThrow();
        c.closeAtEnd(server::end);
        var at = server.address();
        var helper = new Helper(c, node, server::answers, "jdbc:postgresql://%s/postgres", at.user(), at.password());
        helper.start();
        return helper;
    }

    /** An S3 server with an empty bucket, the last part of its URL. */
    public static Helper s3(Case c) {
        LentS3 lent = c.settingUp(() -> c.closeAtEnd(LentS3.to(c)));
        lent.keep();
        S3Bucket bucket = lent.freshBucket();
        String url = "http://%s/" + bucket.name();
        return new Helper(c, lent.process(), lent::answers, url, bucket.accessKeyId(), bucket.secretAccessKey());
    }

    /** As clients take it, such as {@code redis://127.0.0.1:6379}. */
    public String url() {
        return url(address());
    }

    /** As {@link #url()}, by another address, such as {@code n.to(redis)}, which leads there over a link of node n. */
    public String url(String address) {
        return url.formatted(address);
    }

    /** Empty where it asks for none. */
    public String user() {
        return user;
    }

    /** Empty where it asks for none. Logs and reports show *** in its place. */
    public String password() {
        return password;
    }

    /** Runs SQL on {@link #postgres}, and returns the first column of its rows, if it has any. */
    public List<String> sql(String statement) throws SQLException {
        List<String> column = new ArrayList<>();
        try (var connection = DriverManager.getConnection(url(), user, password);
                var sent = connection.createStatement()) {
            if (sent.execute(statement))
                for (var rows = sent.getResultSet(); rows.next(); ) column.add(rows.getString(1));
        }
        return column;
    }
}
