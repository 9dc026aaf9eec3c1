///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION While Redis 7.0.4 rewrites its log, a loss of power takes writes that are seconds old, though it syncs every second. 7.0.10 keeps them. The moment is searched for.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN RedisPowerLoss
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS published-bugs power
//TIMEOUT 1800
//LONG a search on two releases, for --minutes each

import static org.hamcrest.Matchers.is;

import fault.BadMoments;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kit.Case;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import systems.published.Program;
import systems.published.Releases;
import systems.service.Service;
import systems.service.ServiceNode;
import systems.service.ServicePlace;

/**
 * Source: https://github.com/redis/redis/pull/11004. With "appendfsync everysec", a second or two of writes may be
 * lost, and no more.
 */
class RedisPowerLoss {
    static void main(String[] args) {
        Case.run(args, RedisPowerLoss::check);
    }

    private static final Program REDIS = new Program("redis-server", "https://github.com/redis/redis/releases/tag/");
    private static final Duration MAY_BE_LOST = Duration.ofSeconds(3);
    private static final int KEYS_BEFORE = 150;
    private static final int WRITES_BEFORE = 60;
    private static final int PAUSE_MS = 20;
    private final Case c;
    private final ServiceNode redis;
    /** By key, when it was acknowledged. */
    private final Map<String, Long> acknowledged = new LinkedHashMap<>();

    private long lostAt;

    private RedisPowerLoss(Case c, ServiceNode redis) {
        this.c = c;
        this.redis = redis;
    }

    static void check(Case c) {
        new Releases("7.0.4", "7.0.10")
                .of(REDIS)
                .judge(
                        c,
                        run -> new BadMoments(c).search(trial -> {
                            var server = Service.of(c, run.name() + trial.name())
                                    .onLossyDisks()
                                    .ready(RedisPowerLoss::answers);
                            try (var cluster =
                                    server.command(n -> line(run.release(), n)).start()) {
                                var steps = new RedisPowerLoss(c, cluster.node(1));
                                trial.during(steps::write, steps::losePower);
                                steps.judge();
                            }
                        }));
    }

    private static List<String> line(String release, ServicePlace n) {
        return List.of(
                REDIS.of(release).toString(),
                "--bind",
                "127.0.0.1",
                "--port",
                "" + n.port(),
                "--dir",
                n.folder().toString(),
                "--save",
                "",
                "--appendonly",
                "yes",
                "--appendfsync",
                "everysec",
                "--auto-aof-rewrite-percentage",
                "0",
                "--rdb-key-save-delay",
                "20000");
    }

    private static Jedis client(ServiceNode node) {
        return new Jedis("127.0.0.1", Integer.parseInt(node.address().replaceAll(".*:", "")));
    }

    private static boolean answers(ServiceNode node) {
        try (Jedis client = client(node)) {
            return client.ping().equals("PONG");
        }
    }

    private void losePower() {
        lostAt = System.nanoTime();
        redis.losePower();
    }

    /** Clients go on while the log is rewritten, which takes some seconds, as it does where there is more data. */
    private void write() throws InterruptedException {
        try (Jedis client = client(redis)) {
            for (int i = 0; i < KEYS_BEFORE; i++) client.set("before" + i, "kept");
            for (int i = 0; i < WRITES_BEFORE; i++) set(client);
            client.bgrewriteaof();
            do set(client);
            while (client.info("persistence").contains("aof_rewrite_in_progress:1"));
        } catch (JedisException e) {
            c.note("the server answers no more");
        }
    }

    private void set(Jedis client) throws InterruptedException {
        String key = "key" + acknowledged.size();
        client.set(key, "kept");
        acknowledged.put(key, System.nanoTime());
        Thread.sleep(PAUSE_MS);
    }

    private void judge() {
        redis.start();
        try (Jedis client = client(redis)) {
            String found = acknowledged.entrySet().stream()
                    .filter(e -> lostAt - e.getValue() > MAY_BE_LOST.toNanos() && !client.exists(e.getKey()))
                    .findFirst()
                    .map(e -> "gone, " + Duration.ofNanos(lostAt - e.getValue()).toSeconds() + " s old")
                    .orElse("there");
            c.check("old-write.is-there", found, is("there"));
        }
    }
}
