package driver.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import driver.CoordinationServer;
import driver.Place;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code kind: locks}. Watches and barriers need calls from the client, which the protocol does not have. */
final class YamlLocks extends YamlServer implements CoordinationServer {
    YamlLocks(DriverFile file) throws IOException {
        super(
                file,
                List.of(
                        Feature.SYNCS,
                        Feature.FENCING_TOKENS,
                        Feature.ELECTIONS,
                        Feature.MEMBERS,
                        Feature.SEMAPHORES,
                        Feature.IDS),
                "join",
                "compact");
    }

    @Override
    public Set<Feature> features() {
        return declared(Feature.values());
    }

    @Override
    public Client connect(Place node, Duration lease) throws Exception {
        return ProgramClient.open(new LockClient(node), Map.of("lease_ms", lease.toMillis()));
    }

    private final class LockClient extends ProgramClient implements Client {
        LockClient(Place node) {
            super(YamlLocks.this, node);
        }

        @Override
        public OptionalLong tryLock(String lock) throws Exception {
            Reply reply = call("try-lock", Map.of("name", lock));
            return reply.flag("acquired")
                    ? OptionalLong.of(has("fencing-tokens") ? reply.number("token") : 0)
                    : OptionalLong.empty();
        }

        @Override
        public boolean release(String name) throws Exception {
            return call("release", Map.of("name", name)).flag("released");
        }

        @Override
        public boolean tryAcquire(String semaphore, int permits) throws Exception {
            return call("try-acquire", Map.of("name", semaphore, "permits", permits))
                    .flag("acquired");
        }

        @Override
        public boolean leads(String election) throws Exception {
            return call("leads", Map.of("name", election)).flag("leads");
        }

        @Override
        public void join(String group, String member) throws Exception {
            call("join-group", Map.of("name", group, "member", member));
        }

        @Override
        public Set<String> members(String group) throws Exception {
            return call("group-members", Map.of("name", group))
                    .list("members", "strings", JsonNode::isTextual)
                    .map(JsonNode::asText)
                    .collect(Collectors.toSet());
        }

        @Override
        public long nextId(String generator) throws Exception {
            return call("next-id", Map.of("name", generator)).number("value");
        }
    }
}
