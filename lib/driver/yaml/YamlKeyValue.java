package driver.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import driver.KeyValueServer;
import driver.Place;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code kind: key-value}. */
final class YamlKeyValue extends YamlServer implements KeyValueServer {
    YamlKeyValue(DriverFile file) throws IOException {
        super(
                file,
                List.of(Feature.BATCHES, Feature.LOCAL_READS, Feature.DELETES_TELL),
                "cas",
                "append",
                "versions",
                "join",
                "compact",
                "transfer-leader",
                "membership");
    }

    @Override
    public int clusterSize() {
        return file.nodes;
    }

    @Override
    public Set<Feature> features() {
        return declared(Feature.values());
    }

    @Override
    public boolean hasSingleLeader() {
        return file.singleLeader;
    }

    @Override
    public Set<Integer> members(Place node) throws Exception {
        require("membership");
        return new ProgramClient(this, node)
                .call("members")
                .list("members", "node ids", JsonNode::isInt)
                .map(JsonNode::asInt)
                .collect(Collectors.toSet());
    }

    @Override
    public void addMember(Place via, Place added) throws Exception {
        about(added, "add-member", via);
    }

    @Override
    public void removeMember(Place via, Place removed) throws Exception {
        about(removed, "remove-member", via);
    }

    @Override
    public Client connect(Place node) throws Exception {
        return ProgramClient.open(new StoreClient(node), Map.of());
    }

    private final class StoreClient extends ProgramClient implements Client {
        StoreClient(Place node) {
            super(YamlKeyValue.this, node);
        }

        @Override
        public void set(String key, String value) throws Exception {
            call("set", Map.of("key", key, "value", value));
        }

        @Override
        public Optional<String> get(String key) throws Exception {
            return lookUp(key, false).text("value");
        }

        @Override
        public Optional<String> getLocally(String key) throws Exception {
            return lookUp(key, true).text("value");
        }

        @Override
        public Optional<Versioned> getVersioned(String key, boolean locally) throws Exception {
            require("versions");
            Reply reply = lookUp(key, locally);
            Optional<String> value = reply.text("value");
            return value.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Versioned(value.get(), reply.number("version")));
        }

        private Reply lookUp(String key, boolean locally) throws Exception {
            if (locally) require("local-reads");
            return call(locally ? "get-local" : "get", Map.of("key", key));
        }

        @Override
        public boolean delete(String key) throws Exception {
            Reply reply = call("delete", Map.of("key", key));
            return !has("deletes-tell") || reply.flag("existed");
        }

        @Override
        public void setAll(Map<String, String> pairs) throws Exception {
            require("batches");
            call("set-all", Map.of("pairs", pairs));
        }

        @Override
        public boolean compareAndSet(String key, String expected, String value) throws Exception {
            require("cas");
            return call("cas", Map.of("key", key, "expected", expected, "value", value))
                    .flag("swapped");
        }

        @Override
        public void append(String key, String suffix) throws Exception {
            require("append");
            call("append", Map.of("key", key, "value", suffix));
        }
    }
}
