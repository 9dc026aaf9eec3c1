package systems.products.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.OptionalInt;
import kit.Unchecked;
import kit.text.Json;

/** What a node keeps of Raft in {@code __cluster_metadata-0/quorum-state}; it is there for a dead node, too (docs/contracts/log.md#how-kafka-is-run). */
record QuorumState(OptionalInt leader, OptionalInt term) {
    private static final QuorumState NONE = new QuorumState(OptionalInt.empty(), OptionalInt.empty());

    static QuorumState of(Path folder) {
        return Unchecked.orElse(NONE, () -> { // the file is not there yet, or just being replaced
            JsonNode state = Json.MAPPER.readTree(folder.resolve("__cluster_metadata-0/quorum-state").toFile());
            int leader = state.path("leaderId").asInt(-1);
            return new QuorumState(leader < 0 ? OptionalInt.empty() : OptionalInt.of(leader), OptionalInt.of(state.path("leaderEpoch").asInt()));
        });
    }
}
