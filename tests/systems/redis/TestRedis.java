package systems.redis;

import cluster.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Repository;
import kit.SetupError;
import redis.clients.jedis.Jedis;

/** A Redis on a free port, with options of its own, for one test. */
final class TestRedis implements AutoCloseable {
    private static final int CLUSTER_BUS_OFFSET = 10_000;

    final String url;
    private final List<Port> ports;
    private final Process process;

    TestRedis(Path folder, String... options) throws IOException {
        ports = portWithClusterBus();
        ports.forEach(Port::release);
        Port port = ports.getFirst();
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

    /** In cluster mode Redis also binds a higher port, and exits if a connection has it. */
    private static List<Port> portWithClusterBus() {
        while (true) {
            Port bus = Port.free();
            try {
                return List.of(Port.fixedOn("127.0.0.1", bus.number() - CLUSTER_BUS_OFFSET), bus);
            } catch (SetupError taken) {
                bus.close();
            }
        }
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
        ports.forEach(Port::close);
    }
}
