package rimio;

import com.fasterxml.jackson.databind.JsonNode;
import common.raft.Encodable;
import common.raft.StateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What the committed entries of the embedded registry add up to (docs/contracts/object-store.md#registry). */
final class MetaState implements StateMachine<Void> {
    static final String BOOTSTRAP = "bootstrap/state";
    static final String NODE = "node";
    static final String GONE = "gone";
    static final String SLOTS = "slots";
    private static final long NODE_TTL_MS = TimeUnit.SECONDS.toMillis(60);

    /** A node record and when its node wrote it. Members' clocks must agree to a few seconds. */
    private record Presence(String record, long atMs) {}

    private final Defects defects;
    private final Map<String, Presence> nodes = new HashMap<>();
    private String slots = "[]";
    private String bootstrap;

    MetaState(Defects defects) { this.defects = defects; }

    static byte[] command(String kind, String body) { return Json.bytes(Json.array().add(kind).add(body)); }

    @Override public synchronized Void apply(byte[] command) {
        var parts = Json.parse(command);
        String body = parts.path(1).asText();
        switch (parts.path(0).asText()) {
            case BOOTSTRAP -> bootstrap = bootstrap == null || defects.on(Defect.BOOTSTRAP_OVERWRITTEN) ? body : bootstrap; // write-once
            case NODE -> register(Json.parse(body));
            case GONE -> nodes.remove(body);
            case SLOTS -> slots = body;
            default -> Log.warn("the registry ignores the entry " + parts);
        }
        return null;
    }

    private void register(JsonNode node) {
        nodes.put(node.path("id").asText(), new Presence(node.path("record").asText(), node.path("at_ms").asLong()));
    }

    @Override public synchronized Encodable snapshot() {
        var json = Json.object().put("bootstrap", bootstrap).put("slots", slots);
        var all = json.putArray("nodes");
        nodes.forEach((id, node) -> all.addObject().put("id", id).put("record", node.record).put("at_ms", node.atMs));
        return out -> Encodable.writeBytes(out, Json.bytes(json));
    }

    @Override public synchronized void restore(DataInputStream in) throws IOException {
        var json = Json.parse(Encodable.readBytes(in));
        bootstrap = Json.textOrNull(json, "bootstrap");
        slots = json.path("slots").asText();
        nodes.clear();
        json.path("nodes").forEach(this::register);
    }

    synchronized String bootstrap() { return bootstrap; }

    /** Records that their nodes have refreshed lately. */
    synchronized Map<String, String> nodes(List<String> ids) {
        long oldestMs = System.currentTimeMillis() - NODE_TTL_MS;
        var found = new HashMap<String, String>();
        for (var id : ids) {
            var presence = nodes.get(id);
            if (presence != null && (presence.atMs > oldestMs || defects.on(Defect.NODE_RECORD_WITHOUT_EXPIRY))) found.put(id, presence.record);
        }
        return found;
    }
}
