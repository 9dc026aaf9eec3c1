package driver.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import driver.AnyClient;
import driver.NotTaken;
import driver.Place;
import driver.Refused;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import kit.text.Json;

/** One client of one node, which the client program plays. */
class ProgramClient implements AnyClient {
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final ClientProgram program;
    private final ObjectNode envelope = Json.MAPPER.createObjectNode();

    ProgramClient(YamlServer server, Place node) {
        program = server.program();
        envelope.put("node", node.id()).put("address", node.at(server.ports().getFirst()));
        if (server.ports().size() > 1)
            server.ports().forEach(port -> envelope.withObject("addresses").put(port, node.at(port)));
    }

    /** For a node of which only the address is known. */
    ProgramClient(YamlServer server, String address) {
        program = server.program();
        envelope.put("address", address);
    }

    /** Gives the client a number, and lets the program connect it. */
    static <C extends ProgramClient> C open(C client, Map<String, ?> fields) throws Exception {
        ((ProgramClient) client).envelope.put("client", NUMBERS.incrementAndGet());
        client.call("open", fields);
        return client;
    }

    final Reply call(String operation) throws Exception {
        return call(operation, Map.of());
    }

    final Reply call(String operation, Map<String, ?> fields) throws Exception {
        ObjectNode request = Json.MAPPER.createObjectNode().put("op", operation).setAll(envelope);
        fields.forEach(request::putPOJO);
        JsonNode reply = program.call(request);
        String error = reply.path("error").asText("no reason given");
        return switch (reply.get("outcome").asText()) {
            case "ok" -> new Reply(program, operation, reply);
            case "fail" -> throw reply.path("refused").asBoolean() ? new Refused(error) : new NotTaken(error);
            default -> throw new IOException(error);
        };
    }

    @Override
    public final void close() throws Exception {
        call("close");
    }
}
