//DESCRIPTION Redis streams with a consumer group: ./jbang run_all.java 701-749 --driver drivers/RedisStreams.java
//DEPS com.github.codemonstur:embedded-redis:1.4.4
//SOURCES nodes/RedisNode.java nodes/RedisSettings.java

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import driver.Place;
import driver.QueueServer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.XAutoClaimParams;
import redis.clients.jedis.params.XClaimParams;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.resps.StreamEntry;

/** Redis delivers nothing again by itself: a consumer first claims what others have held for too long. */
public class RedisStreams extends RedisNode implements QueueServer {
    private static final String GROUP = "workers";

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.SYNCS, Feature.MARKS_REDELIVERY, Feature.HEARTBEATS);
    }

    @Override
    public Client connect(Place node) {
        return new Connection(open(node));
    }

    private static final class Connection implements Client {
        private final String name = "" + UUID.randomUUID();
        private final Jedis redis;
        private String heldOf;
        private StreamEntryID held;

        Connection(Jedis redis) {
            this.redis = redis;
        }

        @Override
        public void declare(String queue, Settings settings) {
            try {
                redis.xgroupCreate(queue, GROUP, new StreamEntryID(), true);
            } catch (JedisDataException e) {
                if (!e.getMessage().startsWith("BUSYGROUP")) throw e;
            }
        }

        @Override
        public void send(String queue, byte[] body) {
            redis.xadd(queue, StreamEntryID.NEW_ENTRY, Map.of("body", new String(body, ISO_8859_1)));
        }

        @Override
        public Optional<Delivery> receive(String queue) {
            var claim = new XAutoClaimParams().count(1);
            var abandoned = redis.xautoclaim(queue, GROUP, name, HOLD.toMillis(), new StreamEntryID(), claim);
            if (!abandoned.getValue().isEmpty())
                return hold(queue, abandoned.getValue().getFirst(), true);
            var fresh = redis.xreadGroup(
                    GROUP,
                    name,
                    new XReadGroupParams().count(1),
                    Map.of(queue, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
            return fresh == null
                    ? Optional.empty()
                    : hold(queue, fresh.getFirst().getValue().getFirst(), false);
        }

        private Optional<Delivery> hold(String queue, StreamEntry entry, boolean again) {
            heldOf = queue;
            held = entry.getID();
            return Optional.of(new Delivery(entry.getFields().get("body").getBytes(ISO_8859_1), again));
        }

        @Override
        public void ack() {
            redis.xack(heldOf, GROUP, held);
        }

        @Override
        public void giveBack() {
            redis.xclaim(heldOf, GROUP, name, 0, new XClaimParams().idle(HOLD.toMillis()), held);
        }

        @Override
        public void close() {
            redis.close();
        }
    }
}
