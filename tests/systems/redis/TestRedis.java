package systems.redis;

import cluster.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Repository;
import redis.clients.jedis.Jedis;

/** A Redis on a free port, with options of its own, for one test. */
final class TestRedis implements AutoCloseable {
    final String url;
    private final Process process;

    TestRedis(Path folder, String... options) throws IOException {
        Port port = Port.free();
        port.release();
        url = "redis://" + port.address();
        var line = Stream.concat(
                        Stream.of(
                                EmbeddedRedis.unpacked(Repository.find()).toString(),
                                "--port",
                                "" + port.number(),
                                "--bind",
                                "127.0.0.1",
                                "--save",
                                "",
                                "--dir",
                                folder.toString()),
                        Stream.of(options))
                .toList();
        process = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("redis.log").toFile())
                .start();
        awaitAnswer();
    }

    private void awaitAnswer() {
        for (int attempt = 0;
                RedisLook.at(url, 1000).refusal().equals(java.util.Optional.of("nothing answers there"));
                attempt++) {
            if (attempt == 500 || !process.isAlive())
                throw new IllegalStateException("the Redis of the test does not start");
            java.util.concurrent.locks.LockSupport.parkNanos(10_000_000);
        }
    }

    Jedis connect() {
        return new Jedis(java.net.URI.create(url));
    }

    void hold(int keys) {
        try (Jedis redis = connect()) {
            redis.flushAll();
            List<String> pairs = IntStream.range(0, keys)
                    .boxed()
                    .flatMap(i -> Stream.of("foreign:" + i, "x"))
                    .toList();
            if (keys > 0) redis.mset(pairs.toArray(String[]::new));
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
