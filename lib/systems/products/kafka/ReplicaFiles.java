package systems.products.kafka;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import kit.Leftovers;
import kit.Unchecked;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The segment files of a partition in a node's folder, read as the node wrote them (docs/contracts/log.md#how-kafka-is-run). */
final class ReplicaFiles {
    private ReplicaFiles() {}

    /** In the order of offsets; ends before a batch that is being written. @param told what of each batch */
    static <T> List<T> of(Path partition, Function<RecordBatch, List<T>> told) {
        List<T> found = new ArrayList<>();
        Leftovers.entries(partition).stream().filter(f -> f.toString().endsWith(".log")).sorted()
            .forEach(segment -> Unchecked.run(() -> read(segment, told, found)));
        return found;
    }

    private static <T> void read(Path segment, Function<RecordBatch, List<T>> told, List<T> found) throws IOException {
        try (var file = FileRecords.open(segment.toFile(), false)) {
            for (RecordBatch batch : file.batches()) {
                if (batch.isControlBatch()) continue;
                batch.ensureValid();
                found.addAll(told.apply(batch));
            }
        } catch (CorruptRecordException e) {
            return; // the tail, half written
        }
    }
}
