package systems.redis;

import cluster.SharedNode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import kit.Case;
import kit.Removal;
import kit.SetupError;
import kit.Unchecked;
import kit.cleanup.CaseLeftovers;
import kit.cleanup.Lifeline;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPooled;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * The Redis that a cluster keeps its registry in: the one named by {@code --redis-url}, else one that answers on
 * 127.0.0.1:6379 and is {@link FoundRedis fit for it}, else the embedded binary from Maven Central, started once per JVM and ended with it.
 */
public record RedisStore(String url, String origin) {
    private static final String USUAL = "redis://127.0.0.1:" + RedisUrl.USUAL_PORT;
    private static final int PROBE_MS = 1000;
    private static SharedNode process;
    private static RedisStore embedded;
    /** What cases of this JVM owned in a Redis that serves others, too, by its URL. */
    private static final Map<RedisStore, List<String>> OWNED = new ConcurrentHashMap<>();

    static {
        CaseLeftovers.lookFor("redis-key", RedisStore::left);
    }

    /** The Redis for this case; {@link SetupError} when that of {@code --redis-url} cannot be used. */
    public static RedisStore of(Case c) { return of(c, USUAL); }

    /** @param usual where one may be running that nobody named */
    static RedisStore of(Case c, String usual) {
        RedisStore store = c.options().redisUrl().map(RedisStore::named).orElseGet(() -> FoundRedis.objection(c, usual)
            .map(why -> embedded(c, "embedded; not " + usual + ", as " + why)).orElseGet(() -> new RedisStore(usual, "found running")));
        c.note("redis: " + store.url + " (" + store.origin + ")");
        return store;
    }

    /** A Redis that this case shares with nobody and may stop: where names are fixed, such as the namespace that {@code join} uses. */
    public static OwnRedis own(Case c) { return c.settingUp(() -> new OwnRedis(c, EmbeddedRedis.unpacked(c.repository()))); }

    private static RedisStore named(String given) {
        String url = RedisUrl.complete(given);
        RedisLook look = RedisLook.at(url, PROBE_MS);
        look.refusal().ifPresent(why -> { throw new SetupError("--redis-url " + given + " cannot be used, as " + why + "; without the flag a case finds or starts one"); });
        return new RedisStore(url, "as given" + look.burden().map(what -> ", though " + what).orElse(""));
    }

    /** Connects; the caller closes. */
    public Jedis connect() { return new Jedis(URI.create(url), PROBE_MS); }

    /** What it answers to PING, over a connection of its own. */
    public String ping() { return asked(Jedis::ping); }

    static String ping(String url) { return new RedisStore(url, "").ping(); }

    private <T> T asked(Function<Jedis, T> command) {
        try (Jedis redis = connect()) { return command.apply(redis); }
    }

    /** The same server with another database chosen. */
    public RedisStore database(int number) { return new RedisStore(URI.create(url).resolve("/" + number).toString(), origin); }

    /** Digits that no other run uses, to build a key of. */
    public static String uniqueNumber() { return Long.toString(System.nanoTime() & 0xffff_ffffL) + ProcessHandle.current().pid(); }

    public void set(String key, byte[] value) { asked(redis -> redis.set(bytes(key), value)); }

    /** The value of a key, or null. */
    public byte[] get(String key) { return asked(redis -> redis.get(bytes(key))); }

    public void delete(String key) { asked(redis -> redis.del(bytes(key))); }

    /** Adds to the end of a list. */
    public void push(String list, String... texts) { asked(redis -> redis.rpush(list, texts)); }

    private static byte[] bytes(String key) { return key.getBytes(StandardCharsets.UTF_8); }

    /** All keys that match a pattern as in SCAN MATCH. */
    public List<String> keys(String pattern) {
        var pool = new GenericObjectPoolConfig<Connection>();
        pool.setJmxEnabled(false); // its start takes a tenth of a second
        try (var redis = new JedisPooled(pool, URI.create(url), PROBE_MS)) {
            return List.copyOf(redis.scanIteration(1000, pattern).collect(new ArrayList<>()));
        }
    }

    /** From now on, keys that match are deleted at the end, whoever is killed meanwhile. */
    public AutoCloseable owning(String pattern) {
        Lifeline.get().made(Keys.class, url + " " + pattern);
        OWNED.computeIfAbsent(this, store -> new ArrayList<>()).add(pattern);
        return () -> {
            try {
                deleted(pattern);
            } catch (JedisConnectionException e) {
                if (!equals(embedded)) throw e; // Ctrl-C reached the embedded one, too, and its keys are gone with it
            }
            Lifeline.get().removed(Keys.class, url + " " + pattern);
        };
    }

    /** Deletes the keys that a killed case owned. */
    public static final class Keys implements Removal {
        @Override public void remove(String urlAndPattern) {
            String[] words = urlAndPattern.split(" ", 2);
            new RedisStore(words[0], "").taken(words[1]);
        }
    }

    /** Deletes the keys that match, and returns them. */
    private List<String> deleted(String pattern) {
        List<String> keys = keys(pattern);
        if (!keys.isEmpty()) asked(redis -> redis.del(keys.toArray(String[]::new)));
        return keys;
    }

    /** Keys that are there when all is closed: any in the embedded one, which serves one case at a time; elsewhere what a case owned. */
    private static synchronized List<String> left() {
        List<String> left = new ArrayList<>();
        OWNED.forEach((store, patterns) -> patterns.forEach(pattern -> left.addAll(store.taken(pattern))));
        OWNED.clear();
        if (embedded != null) embedded.databases().forEach(number -> left.addAll(embedded.database(number).taken("*")));
        return left;
    }

    /** Numbers of the databases that hold keys. */
    private List<Integer> databases() {
        String info = Unchecked.orElse("", JedisConnectionException.class, // Ctrl-C ended it, too
            () -> asked(redis -> redis.info("keyspace")));
        return Pattern.compile("(?m)^db(\\d+):").matcher(info).results().map(m -> Integer.valueOf(m.group(1))).toList();
    }

    private List<String> taken(String pattern) {
        // a Redis of the case's own is gone with its keys
        return Unchecked.orElse(List.of(), JedisConnectionException.class, () -> deleted(pattern));
    }

    private static synchronized RedisStore embedded(Case c, String origin) {
        if (process == null || !process.isFree()) process = EmbeddedRedis.shared(c);
        process.lentTo(c);
        embedded = new RedisStore("redis://" + process.node().address(), origin);
        return embedded;
    }
}
