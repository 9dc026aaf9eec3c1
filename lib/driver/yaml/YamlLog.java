package driver.yaml;

import driver.LogServer;
import driver.Place;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@code kind: log}. */
final class YamlLog extends YamlServer implements LogServer {
    YamlLog(DriverFile file) throws IOException {
        super(file, List.of(Feature.values()), "join", "compact", "transfer-leader");
    }

    @Override
    public Set<Feature> features() {
        return declared(Feature.values());
    }

    @Override
    public Client connect(Place node) throws Exception {
        return ProgramClient.open(new LogClient(node), Map.of());
    }

    private final class LogClient extends ProgramClient implements Client {
        LogClient(Place node) {
            super(YamlLog.this, node);
        }

        @Override
        public void create(String log) throws Exception {
            call("create", Map.of("log", log));
        }

        @Override
        public long append(String log, byte[] record) throws Exception {
            Reply reply = call("append", Map.of("log", log, "record", record));
            return reply.has("offset") ? reply.number("offset") : NO_PLACE;
        }

        @Override
        public List<byte[]> read(String log, long from) throws Exception {
            return records("read", log, from);
        }

        @Override
        public List<byte[]> readLocally(String log, long from) throws Exception {
            require("local-reads");
            return records("read-local", log, from);
        }

        private List<byte[]> records(String operation, String log, long from) throws Exception {
            return call(operation, Map.of("log", log, "from", from))
                    .list("records", "Base64 strings", it -> Reply.decode(it).isPresent())
                    .map(it -> Reply.decode(it).orElseThrow())
                    .toList();
        }
    }
}
