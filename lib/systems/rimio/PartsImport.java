package systems.rimio;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import kit.Digests;
import kit.Unchecked;

/**
 * Puts a blob of several parts straight onto a node's disk, as an import would: the API itself writes one part only,
 * as its parts are larger than its largest body (docs/contracts/object-store.md#times-and-limits, #archive).
 */
public record PartsImport(List<Path> files) {
    /** Writes part files, their rows and the meta row of generation 1 on the only node of the cluster. */
    public static PartsImport of(RimioCluster cluster, String path, byte[] body, int partSizeBytes) {
        int slot = cluster.slotOf(path);
        cluster.node(1).internal().head(slot, path); // makes the slot's database
        SlotDisk disk = cluster.node(1).disk();
        List<Path> files = new ArrayList<>();
        for (int part = 0; part * partSizeBytes < body.length; part++) {
            byte[] bytes = Arrays.copyOfRange(body, part * partSizeBytes, Math.min(body.length, (part + 1) * partSizeBytes));
            String name = "part.%08d.%s".formatted(part, Digests.sha256(bytes));
            Path file = disk.generationFolder(slot, path, 1).resolve(name);
            Unchecked.run(() -> Files.write(Files.createDirectories(file.getParent()).resolve(name), bytes));
            files.add(file);
            Map<String, Object> row = SlotDisk.row(slot, path, "g.1/" + name, "part", "external");
            row.putAll(Map.of("external_path", disk.slotFolder(slot).relativize(file).toString(), "part_no", part,
                "size_bytes", bytes.length, "sha256", Digests.sha256(bytes)));
            disk.insert(slot, row);
        }
        var meta = HeadOffer.metaJson(slot, path, 1, body.length, Digests.sha256(body), partSizeBytes);
        disk.insert(slot, metaRow(slot, path, meta));
        return new PartsImport(List.copyOf(files));
    }

    /** Writes only the meta row of generation 1, as an import from an archive leaves it: no part is here, and the head says where the bytes are. */
    public static void archived(RimioCluster cluster, String path, int sizeBytes, String etag, int partSizeBytes, String archiveUrl) {
        int slot = cluster.slotOf(path);
        cluster.node(1).internal().head(slot, path); // makes the slot's database
        var meta = HeadOffer.metaJson(slot, path, 1, sizeBytes, etag, partSizeBytes);
        meta.put("part_index_state", "none").put("archive_url", archiveUrl);
        cluster.node(1).disk().insert(slot, metaRow(slot, path, meta));
    }

    /** The file of one part, counted from 0. */
    public Path file(int part) { return files.get(part); }

    private static Map<String, Object> metaRow(int slot, String path, ObjectNode meta) {
        byte[] bytes = meta.toString().getBytes(StandardCharsets.UTF_8);
        Map<String, Object> row = SlotDisk.row(slot, path, "meta.json", "meta", "inline");
        row.putAll(Map.of("inline_data", bytes, "size_bytes", bytes.length, "sha256", Digests.sha256(bytes)));
        for (String column : List.of("etag", "archive_url")) row.put(column, meta.path(column).textValue());
        return row;
    }
}
