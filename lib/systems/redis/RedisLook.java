package systems.redis;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/**
 * A look at a Redis before a registry is kept there: it tries a write that changes nothing.
 *
 * @param refusal why no registry can be there
 * @param burden why one had better be elsewhere, since it would be slow there or harm what others keep
 */
record RedisLook(Optional<String> refusal, Optional<String> burden) {
    /** Servers ask KEYS again and again, which takes 0.1 ms where there are 1,000 keys and 100 ms where there are 150,000. */
    private static final long MANY_KEYS = 1000;

    private static final long SPARE_BYTES = 32 << 20;
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int PINGS = 10;

    static RedisLook at(String url, int limitMs) {
        try (Jedis redis = new Jedis(URI.create(url), limitMs)) {
            String key = "casebook-look-" + RedisStore.uniqueNumber();
            redis.set(key, "", SetParams.setParams().xx()); // XX sets no new key, so there is no keyspace event
            redis.del(key);
            String info = redis.info();
            if (number(info, "cluster_enabled") == 1) return refused("it is in cluster mode");
            return new RedisLook(Optional.empty(), burden(info, redis.dbSize(), fastestNanos(redis)));
        } catch (JedisDataException e) {
            return refused("it answers '" + e.getMessage() + "'");
        } catch (JedisException | IllegalArgumentException e) {
            return refused(cause(e, limitMs) + (url.startsWith("rediss:") ? " (rediss:// asks for TLS)" : ""));
        }
    }

    /** Of several answers, as on a busy machine any one may be late. */
    private static long fastestNanos(Jedis redis) {
        long fastest = Long.MAX_VALUE;
        for (int i = 0; i < PINGS && fastest > SLOW_NANOS; i++) {
            long begin = System.nanoTime();
            redis.ping();
            fastest = Math.min(fastest, System.nanoTime() - begin);
        }
        return fastest;
    }

    private static RedisLook refused(String why) {
        return new RedisLook(Optional.of(why), Optional.empty());
    }

    private static Optional<String> burden(String info, long keys, long fastestNanos) {
        long limitBytes = number(info, "maxmemory");
        if (keys > MANY_KEYS) return Optional.of(String.format(Locale.ROOT, "it holds %,d keys", keys));
        if (limitBytes > 0 && limitBytes - number(info, "used_memory") < SPARE_BYTES)
            return Optional.of("its memory is nearly full");
        if (info.contains("role:slave")) return Optional.of("it is a replica");
        if (number(info, "pubsub_channels") + number(info, "pubsub_patterns") > 0)
            return Optional.of("it has subscribers, which may hear of each key");
        if (fastestNanos > SLOW_NANOS)
            return Optional.of("it takes " + TimeUnit.NANOSECONDS.toMillis(fastestNanos) + " ms for an answer");
        return Optional.empty();
    }

    private static long number(String info, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + ":(\\d+)").matcher(info);
        return line.find() ? Long.parseLong(line.group(1)) : 0;
    }

    private static String cause(Throwable e, int limitMs) {
        for (Throwable t = e;
                t != null;
                t = t.getCause() == null && t.getSuppressed().length > 0 ? t.getSuppressed()[0] : t.getCause()) {
            switch (t) {
                case ConnectException refused -> {
                    return "nothing answers there";
                }
                case SocketTimeoutException late -> {
                    return "it gives no answer within " + limitMs + " ms";
                }
                case UnknownHostException unknown -> {
                    return "there is no host of this name";
                }
                case SSLException tls -> {
                    return "no TLS with it: " + tls.getMessage();
                }
                case IOException broken -> {
                    return "it breaks off (" + broken.getMessage()
                            + "), as one does that wants TLS, which is rediss://";
                }
                default -> {
                    /* what it wraps tells more */
                }
            }
        }
        return e instanceof JedisConnectionException
                ? "it does not speak as a Redis does: " + e.getMessage()
                : e.toString();
    }
}
