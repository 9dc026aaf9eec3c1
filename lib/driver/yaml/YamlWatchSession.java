package driver.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import driver.Place;
import driver.kv.Change;
import driver.kv.Notification;
import driver.kv.Watch;
import driver.kv.WatchSession;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import search.Choices;

/** A client of the client program that only watches. */
final class YamlWatchSession extends ProgramClient implements WatchSession {
    private final YamlServer server;

    YamlWatchSession(YamlServer server, Place node) {
        super(server, node);
        this.server = server;
    }

    /** Reads a list of changes, which must have their revisions if they are {@code numbered}. */
    static List<Change> changes(Reply reply, String field, boolean numbered) throws IOException {
        List<Change> changes = new ArrayList<>();
        for (Reply change : objects(reply, field))
            changes.add(new Change(
                    change.field("key", "a string", JsonNode::isTextual).asText(),
                    change.text("value").orElse(null),
                    numbered ? change.number("revision") : 0));
        return changes;
    }

    private static List<Reply> objects(Reply reply, String field) throws IOException {
        return reply.list(field, "objects", JsonNode::isObject)
                .map(json -> new Reply(reply.program(), reply.operation(), json))
                .toList();
    }

    @Override
    public Set<Watch.Kind> kinds() {
        return Stream.of(Watch.Kind.values())
                .filter(kind -> server.has(Choices.word(kind) + "-watches"))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean isResumable() {
        return server.has("resumable-watches");
    }

    @Override
    public void add(Watch watch) throws Exception {
        String kind = Choices.word(watch.kind());
        call("watch", Map.of("watch", watch.id(), "kind", kind, "key", watch.key(), "revision", watch.revision()));
    }

    @Override
    public void requestProgress() throws Exception {
        if (server.has("watch-progress")) call("request-progress");
    }

    @Override
    public List<Notification> poll(int limit, Duration wait) throws Exception {
        Reply reply = call("poll-watches", Map.of("limit", limit, "wait_ms", wait.toMillis()));
        List<Notification> notifications = new ArrayList<>();
        for (Reply told : objects(reply, "notifications")) {
            long progress = told.has("progress") ? told.number("progress") : 0;
            long compacted = told.has("compacted") ? told.number("compacted") : 0;
            boolean hasChanges = told.has("changes") || !(told.has("progress") || told.has("compacted"));
            List<Change> changes = hasChanges ? changes(told, "changes", isResumable()) : List.of();
            notifications.add(new Notification((int) told.number("watch"), changes, progress, compacted));
        }
        return notifications;
    }
}
