//DESCRIPTION Locks as keys that expire in one Redis: ./jbang run_all.java 751-799 --driver drivers/RedisLocks.java
//DEPS com.github.codemonstur:embedded-redis:1.4.4
//SOURCES nodes/RedisNode.java nodes/RedisSettings.java

import driver.CoordinationServer;
import driver.Place;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A lock is SET NX PX with the owner as its value, and a counter gives the fencing token. */
public class RedisLocks extends RedisNode implements CoordinationServer {
    private static final String TAKE =
            "return redis.call('set', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) and redis.call('incr', KEYS[2]) or 0";
    private static final String IF_OWNER = "return redis.call('get', KEYS[1]) == ARGV[1] and ";
    private static final String RENEW = IF_OWNER + "redis.call('pexpire', KEYS[1], ARGV[2]) or 0";
    private static final String RELEASE = IF_OWNER + "redis.call('del', KEYS[1]) or 0";

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.SYNCS, Feature.FENCING_TOKENS, Feature.IDS);
    }

    @Override
    public Client connect(Place node, Duration lease) {
        return new Owner(node, lease);
    }

    private static final class Owner implements Client {
        private final String name = "" + UUID.randomUUID();
        private final Set<String> held = ConcurrentHashMap.newKeySet();
        private final Place node;
        private final Duration lease;
        private final Thread renewals;

        Owner(Place node, Duration lease) {
            this.node = node;
            this.lease = lease;
            renewals = Thread.startVirtualThread(this::renew);
        }

        private void renew() {
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    held.forEach(lock -> run(RENEW, lock));
                } catch (JedisException e) {
                    // the next round tries again
                }
                LockSupport.parkNanos(lease.toNanos() / 4);
            }
        }

        private long run(String script, String lock) {
            try (Jedis redis = open(node)) {
                return (Long) redis.eval(script, List.of(lock, lock + ":token"), List.of(name, "" + lease.toMillis()));
            }
        }

        @Override
        public OptionalLong tryLock(String lock) {
            long token = run(TAKE, lock);
            if (token == 0) return OptionalLong.empty();
            held.add(lock);
            return OptionalLong.of(token);
        }

        @Override
        public boolean release(String lock) {
            held.remove(lock);
            return run(RELEASE, lock) == 1;
        }

        @Override
        public long nextId(String generator) {
            return run("return redis.call('incr', KEYS[1])", generator);
        }

        @Override
        public void close() {
            renewals.interrupt();
            held.forEach(this::release);
        }
    }
}
