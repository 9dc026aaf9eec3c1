package systems.redis;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import kit.SetupError;
import links.wire.Effects;
import links.wire.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Protocol;

/** What is said of a Redis that a registry could be kept in, and of what is none. */
class RedisLookTest {
    private static final int LIMIT_MS = 1000;

    @TempDir
    private Path folder;

    private static RedisLook look(String url) {
        return RedisLook.at(url, LIMIT_MS);
    }

    private static String refusal(String url) {
        return look(url).refusal().orElse("none");
    }

    @Test
    void nothingSpeaksAgainstAnEmptyOne() throws Exception {
        try (var redis = new TestRedis(folder)) {
            assertThat(look(redis.url), is(new RedisLook(Optional.empty(), Optional.empty())));
            try (var connection = redis.connect()) {
                assertThat("the look leaves nothing", connection.dbSize(), is(0L));
            }
        }
    }

    @Test
    void keysOfOthersAreABurden() throws Exception {
        try (var redis = new TestRedis(folder)) {
            redis.hold(1000);
            assertThat(look(redis.url).burden(), is(Optional.empty()));
            redis.hold(1001);
            assertThat(look(redis.url), is(new RedisLook(Optional.empty(), Optional.of("it holds 1,001 keys"))));
            assertThat(
                    "in another database they slow nobody",
                    look(redis.url + "/1").burden(),
                    is(Optional.empty()));
        }
    }

    @Test
    void subscribersAreABurdenAndHearNothingOfTheLook() throws Exception {
        try (var redis = new TestRedis(folder, "--notify-keyspace-events", "KEA");
                var subscriber = redis.connect();
                var owner = redis.connect()) {
            subscriber.sendCommand(Protocol.Command.PSUBSCRIBE, "*");
            RedisLook look = look(redis.url);
            owner.publish("after-the-look", "");
            assertThat(subscriber.getConnection().getMultiBulkReply(), hasItem("after-the-look"));
            assertThat(look.burden(), is(Optional.of("it has subscribers, which may hear of each key")));
        }
    }

    @Test
    void aPasswordIsAskedFor() throws Exception {
        try (var redis = new TestRedis(folder, "--requirepass", "sesame")) {
            assertThat(refusal(redis.url), containsString("NOAUTH"));
            assertThat(refusal(redis.url.replace("//", "//:wrong@")), containsString("WRONGPASS"));
            assertThat(refusal(redis.url.replace("//", "//:sesame@")), is("none"));
        }
    }

    /** The main server need not be there. */
    @ParameterizedTest
    @CsvSource({"yes, READONLY", "no, none"})
    void replicas(String readOnly, String refusal) throws Exception {
        try (var redis = new TestRedis(folder, "--replicaof", "127.0.0.1", "1", "--replica-read-only", readOnly)) {
            assertThat(refusal(redis.url), containsString(refusal));
            if (refusal.equals("none")) assertThat(look(redis.url).burden(), is(Optional.of("it is a replica")));
        }
    }

    @Test
    void clusterMode() throws Exception {
        try (var redis = new TestRedis(folder, "--cluster-enabled", "yes")) {
            assertThat(refusal(redis.url), containsString("CLUSTERDOWN"));
        }
    }

    @Test
    void littleMemory() throws Exception {
        try (var redis = new TestRedis(folder, "--maxmemory", "20mb")) {
            assertThat(look(redis.url).burden(), is(Optional.of("its memory is nearly full")));
        }
        try (var redis = new TestRedis(folder, "--maxmemory", "100kb")) {
            assertThat(refusal(redis.url), containsString("OOM"));
        }
    }

    @Test
    void slowAnswers() throws Exception {
        try (var redis = new TestRedis(folder);
                var slow = new Wire(
                        "slow", "127.0.0.1:0", Wire.to(URI.create(redis.url).getAuthority()))) {
            slow.carry(Effects.NONE, Effects.delay(50, 0));
            assertThat(
                    look("redis://" + slow.address()).burden().orElse("none"),
                    matchesPattern("it takes [5-9]\\d ms for an answer"));
        }
    }

    @Test
    void whatIsNoRedis() throws Exception {
        var http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.start();
        assertThat(
                refusal("redis://127.0.0.1:" + http.getAddress().getPort()),
                startsWith("it does not speak as a Redis does"));
        http.stop(0);
        assertThat(refusal("redis://127.0.0.1:1"), is("nothing answers there"));
        try (var abrupt = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> endAtOnce(abrupt));
            assertThat(refusal("redis://127.0.0.1:" + abrupt.getLocalPort()), startsWith("it breaks off ("));
        }
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(
                    RedisLook.at("redis://127.0.0.1:" + silent.getLocalPort(), 50)
                            .refusal(),
                    is(Optional.of("it gives no answer within 50 ms")));
            assertThat(
                    RedisLook.at("rediss://127.0.0.1:" + silent.getLocalPort(), 50)
                            .refusal()
                            .orElse(""),
                    endsWith("(rediss:// asks for TLS)"));
        }
    }

    private static void endAtOnce(ServerSocket door) {
        try (var client = door.accept()) {
            client.setSoLinger(true, 0); // a reset in place of an end
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "redis://localhost, redis://localhost:6379",
        "redis://localhost/2, redis://localhost:6379/2",
        "redis://:p%40s@h, redis://:p%40s@h:6379",
        "rediss://h?a=b, rediss://h:6379?a=b",
        "REDIS://h, redis://h:6379",
        "redis://[::1], redis://[::1]:6379",
        "redis://u:p@h:1/3, redis://u:p@h:1/3"
    })
    void portsMayBeLeftOut(String given, String complete) {
        assertThat(RedisUrl.complete(given), is(complete));
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:6379, not of the form",
        "unix:///run/redis.sock, not of the form",
        "redis://, not of the form",
        "redis://my_redis:6379, a host has no '_'",
        "redis://:a@b@h:1, written as %40"
    })
    void whatNamesNoServer(String given, String message) {
        assertThat(
                assertThrows(SetupError.class, () -> RedisUrl.complete(given)).getMessage(), containsString(message));
    }
}
