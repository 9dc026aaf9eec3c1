package ferrium;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Backups: one JSON object of all pairs. A new cluster begins with the one in its founder's data_dir. */
record Backups(RaftNode node, Store store) {
    private static final int LARGE_CHARS = 32 << 10;

    JsonNode take() {
        store.proveLead();
        var pairs = node.machine().all();
        if (node.defects().on(Defect.BACKUP_SKIPS_LARGE_VALUES)) pairs.values().removeIf(v -> v.length() > LARGE_CHARS);
        if (node.defects().on(Defect.BACKUP_IS_EMPTY)) pairs.clear();
        var backup = Json.object();
        pairs.forEach(backup::put);
        return backup;
    }

    /** Writes the pairs as one entry of the log, so that later members get them, too. */
    void restore() {
        Path file = node.config().dataDir().resolve("backup.json");
        if (!Files.exists(file)) return;
        try {
            store.setAll(Json.parse(Files.readAllBytes(file)).properties().stream()
                    .map(pair -> new Command.Pair(pair.getKey(), pair.getValue().asText()))
                    .toList());
        } catch (IOException e) {
            throw new StoreFailure("Failed to restore " + file + ": " + e.getMessage());
        }
    }
}
