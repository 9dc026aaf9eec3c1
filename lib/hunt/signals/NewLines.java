package hunt.signals;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import kit.Unchecked;
import org.apache.commons.lang3.ArrayUtils;

/** Reads the lines that files have gained since the last call. */
public final class NewLines {
    private static final int CHUNK_BYTES = 1 << 20;

    private static final int COMPARED_BYTES = 256;

    private final Map<Path, Position> positions = new HashMap<>();

    /** The bytes before the offset show whether the file was truncated, as by opening /dev/stderr for writing. */
    private record Position(long offset, ByteBuffer before) {
        static Position at(RandomAccessFile file, long offset) throws IOException {
            byte[] before = new byte[(int) Math.min(offset, COMPARED_BYTES)];
            file.seek(offset - before.length);
            return new Position(offset, ByteBuffer.wrap(before, 0, Math.max(0, file.read(before))));
        }
    }

    /** Each line comes with its offset. A last line without its end is left for the next call. */
    void forEach(Path file, ObjLongConsumer<String> action) {
        readWithOffsets(file, false, action);
    }

    void forget(Path file) {
        positions.remove(file);
    }

    /** If it is the last call, it also takes a line without its end. */
    public void read(Path file, boolean last, Consumer<String> action) {
        readWithOffsets(file, last, (line, _) -> action.accept(line));
    }

    private void readWithOffsets(Path file, boolean last, ObjLongConsumer<String> action) {
        if (file.toFile().length() == 0) return;
        Unchecked.run(() -> {
            try (var in = new RandomAccessFile(file.toFile(), "r")) {
                Position old = positions.get(file);
                long offset = old != null && old.equals(Position.at(in, old.offset)) ? old.offset : 0;
                positions.put(file, Position.at(in, readFrom(in, offset, last, action)));
            }
        });
    }

    /** Returns the offset of the first byte that is left. */
    private static long readFrom(RandomAccessFile in, long start, boolean last, ObjLongConsumer<String> action)
            throws IOException {
        byte[] chunk = new byte[Math.clamp(in.length() - start, 0, CHUNK_BYTES)];
        long offset = start;
        for (int read = CHUNK_BYTES; read == CHUNK_BYTES; ) {
            in.seek(offset);
            read = Math.max(0, in.read(chunk));
            int end = ArrayUtils.lastIndexOf(chunk, (byte) '\n', read - 1) + 1;
            if (read == CHUNK_BYTES ? end == 0 : last) end = read;
            split(chunk, end, offset, action);
            offset += end;
        }
        return offset;
    }

    private static void split(byte[] chunk, int length, long offset, ObjLongConsumer<String> action) {
        int from = 0;
        for (int to = 1; to <= length; to++) {
            if (chunk[to - 1] != '\n' && to < length) continue;
            long start = offset + from;
            new String(chunk, from, to - from, UTF_8).lines().forEach(line -> action.accept(line, start));
            from = to;
        }
    }
}
