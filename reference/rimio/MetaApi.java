package rimio;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import common.raft.Encodable;
import common.raft.Member;
import common.raft.Raft;
import common.raft.RaftException;
import common.raft.Reply;
import common.raft.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Routes of the embedded registry between its members (docs/contracts/object-store.md#routes-between-nodes: private). */
record MetaApi(Raft<Void> raft, String namespace, Defects defects) implements HttpHandler {
    static final String BELOW = Profile.INTERNAL_PREFIX + "/meta/";
    static final String CONSENSUS = "raft";
    /** For one step. A member that gives up waiting for the answer asks again. */
    static final Duration WORK_LIMIT = Duration.ofMillis(1500);
    private static final int MAX_BODY_BYTES = 16 << 20;

    @Override public void handle(HttpExchange exchange) {
        var call = new Call(exchange);
        try {
            String action = call.rawPath.substring(BELOW.length());
            byte[] body = call.body(MAX_BODY_BYTES);
            if (action.equals(CONSENSUS)) call.answer(200, reply(Encodable.decode(body, Request::read)).encode());
            else call.json(200, answer(action, Json.parse(body)));
        } catch (Refusal e) {
            call.error(e.status(), e.getMessage());
        } catch (Registry.Unavailable | RaftException | IOException e) {
            call.error(503, e.getMessage());
        } catch (RuntimeException e) {
            Log.warn(call.rawPath + ": " + e);
            call.error(500, "internal error");
        }
    }

    private Reply reply(Request request) throws IOException {
        boolean refused = request instanceof Request.Vote && defects.on(Defect.EMBED_VOTES_REFUSED);
        return refused ? new Reply(0, false, 0) : raft.handle(request);
    }

    /** An index by which it was done, or who leads, if that is known. */
    private JsonNode answer(String action, JsonNode message) {
        try {
            switch (action) {
                case "propose" -> raft.propose(
                    MetaState.command(message.path("kind").asText(), message.path("body").asText()), WORK_LIMIT);
                case "join" -> join(message);
                default -> throw new Refusal(Refusal.Reason.NOT_FOUND, "no such route");
            }
            return Json.object().put("index", raft.status().applied().index());
        } catch (RaftException.NotLeader e) {
            return Json.object().put("leader", raft.status().leader().map(Member::address).orElse(null));
        }
    }

    /** A newcomer votes once it has caught up as a learner. */
    private void join(JsonNode message) {
        if (!message.path("namespace").asText().equals(namespace))
            throw new Refusal(Refusal.Reason.CONFLICT, "this is the registry of namespace " + namespace);
        var newcomer = new Member(message.path("id").asText(), message.path("address").asText(), List.of());
        raft.reconfigure(now -> now.with(newcomer), WORK_LIMIT);
        long added = raft.status().membership().index();
        if (!raft.await(now -> now.hasReplicated(newcomer.id(), added), WORK_LIMIT))
            throw new Registry.Unavailable(newcomer.id() + " does not catch up with the embedded registry");
        raft.reconfigure(now -> now.promoting(newcomer.id()), WORK_LIMIT);
    }
}
