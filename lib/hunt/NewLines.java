package hunt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import kit.Unchecked;
import org.apache.commons.lang3.ArrayUtils;

/** Reads the lines that files have gained since the last call. */
final class NewLines {
    private static final int CHUNK_BYTES = 1 << 20;

    private final Map<Path, Long> offsets = new HashMap<>();

    /** A last line without its end is left for the next call. */
    void forEach(Path file, Consumer<String> action) {
        if (file.toFile().length() <= offsets.getOrDefault(file, 0L)) return;
        Unchecked.run(() -> {
            try (var in = new RandomAccessFile(file.toFile(), "r")) {
                byte[] chunk = new byte[CHUNK_BYTES];
                for (int read = CHUNK_BYTES; read == CHUNK_BYTES; ) {
                    in.seek(offsets.getOrDefault(file, 0L));
                    read = Math.max(0, in.read(chunk));
                    int end = ArrayUtils.lastIndexOf(chunk, (byte) '\n', read - 1) + 1;
                    if (end == 0 && read == CHUNK_BYTES) end = read;
                    offsets.merge(file, (long) end, Long::sum);
                    new String(chunk, 0, end, UTF_8).lines().forEach(action);
                }
            }
        });
    }
}
