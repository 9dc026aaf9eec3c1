package driver.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import driver.KeyValueServer;
import driver.Place;
import driver.kv.Range;
import driver.kv.Transaction;
import driver.kv.WatchSession;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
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
                "membership",
                "adds-running-members",
                "transactions",
                "ranges",
                "past-reads",
                "compact-revisions",
                "key-watches",
                "recursive-watches",
                "one-shot-watches",
                "resumable-watches",
                "watch-progress",
                "leases");
        requireFor(
                "transactions", "ranges", "compact-revisions", "key-watches", "recursive-watches", "one-shot-watches");
        requireFor("ranges", "past-reads", "leases");
        requireFor("membership", "adds-running-members");
    }

    /** Without the needed feature, a hunt would silently leave the others out. */
    private void requireFor(String needed, String... features) throws IOException {
        for (String feature : features)
            if (has(feature) && !has(needed))
                throw new IOException("the feature " + feature + " needs the feature " + needed);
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
    public boolean addsRunningMembers() {
        return has("adds-running-members");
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
        private final Place node;

        StoreClient(Place node) {
            super(YamlKeyValue.this, node);
            this.node = node;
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

        @Override
        public Transaction.Result transact(Transaction transaction) throws Exception {
            require("transactions");
            Map<String, Object> fields =
                    new HashMap<>(Map.of("expected", transaction.expected(), "changes", transaction.changes()));
            fields.put("lease", transaction.lease());
            Reply reply = call("transact", fields);
            return new Transaction.Result(reply.flag("committed"), reply.number("revision"));
        }

        @Override
        public Range.Result readRange(Range range) throws Exception {
            require(range.revision() == 0 ? "ranges" : "past-reads");
            Reply reply = call(
                    "read-range",
                    Map.of(
                            "from",
                            range.from(),
                            "to",
                            range.to(),
                            "limit",
                            range.limit(),
                            "revision",
                            range.revision()));
            return new Range.Result(YamlWatchSession.changes(reply, "entries", true), reply.number("revision"));
        }

        @Override
        public void compactRevisions(long revision) throws Exception {
            require("compact-revisions");
            call("compact-revisions", Map.of("revision", revision));
        }

        @Override
        public WatchSession openWatchSession() throws Exception {
            var session = new YamlWatchSession(YamlKeyValue.this, node);
            if (session.kinds().isEmpty()) throw new UnsupportedOperationException("watches");
            return ProgramClient.open(session, Map.of());
        }

        @Override
        public String grantLease(Duration ttl) throws Exception {
            require("leases");
            return call("grant-lease", Map.of("ttl_ms", ttl.toMillis()))
                    .field("lease", "a string", JsonNode::isTextual)
                    .asText();
        }

        @Override
        public boolean renewLease(String lease) throws Exception {
            return call("renew-lease", Map.of("lease", lease)).flag("renewed");
        }

        @Override
        public void revokeLease(String lease) throws Exception {
            call("revoke-lease", Map.of("lease", lease));
        }
    }
}
