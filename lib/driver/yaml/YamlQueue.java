package driver.yaml;

import driver.Place;
import driver.QueueServer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code kind: queue}. */
final class YamlQueue extends YamlServer implements QueueServer {
    YamlQueue(DriverFile file) throws IOException {
        super(file, List.of(Feature.values()), "join", "compact");
    }

    @Override
    public Set<Feature> features() {
        return declared(Feature.values());
    }

    @Override
    public Client connect(Place node) throws Exception {
        return ProgramClient.open(new QueueClient(node), Map.of());
    }

    private final class QueueClient extends ProgramClient implements Client {
        QueueClient(Place node) {
            super(YamlQueue.this, node);
        }

        @Override
        public void declare(String queue, Settings settings) throws Exception {
            call(
                    "declare",
                    Map.of(
                            "queue",
                            queue,
                            "max_length",
                            settings.maxLength(),
                            "ttl_ms",
                            settings.ttlMs(),
                            "max_deliveries",
                            settings.maxDeliveries(),
                            "dead_letters",
                            settings.deadLetters()));
        }

        @Override
        public void send(String queue, byte[] body) throws Exception {
            call("send", Map.of("queue", queue, "body", body));
        }

        @Override
        public void sendUrgent(String queue, byte[] body) throws Exception {
            call("send-urgent", Map.of("queue", queue, "body", body));
        }

        @Override
        public Optional<Delivery> receive(String queue) throws Exception {
            Reply reply = call("receive", Map.of("queue", queue));
            Optional<byte[]> body = reply.bytes("body");
            if (body.isEmpty()) return Optional.empty();
            Map<String, Reason> reasons =
                    Map.of("expired", Reason.EXPIRED, "too-many-deliveries", Reason.TOO_MANY_DELIVERIES);
            Reason reason = reply.has("reason")
                    ? reasons.get(
                            reply.field("reason", "one of " + reasons.keySet(), it -> reasons.containsKey(it.asText()))
                                    .asText())
                    : Reason.NONE;
            return Optional.of(new Delivery(body.get(), has("marks-redelivery") && reply.flag("redelivered"), reason));
        }

        @Override
        public void ack() throws Exception {
            call("ack");
        }

        @Override
        public void giveBack() throws Exception {
            call("nack");
        }

        @Override
        public void begin() throws Exception {
            call("begin");
        }

        @Override
        public void commit() throws Exception {
            call("commit");
        }

        @Override
        public void rollback() throws Exception {
            call("rollback");
        }
    }
}
