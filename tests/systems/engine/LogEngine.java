package systems.engine;

import driver.Engine;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/** A small, correct storage engine: a log of batches with checksums. Unsynced batches wait in memory. */
public class LogEngine implements Engine {
    protected final NavigableMap<String, String> entries = new TreeMap<>();
    private final StringBuilder unsynced = new StringBuilder();
    private RandomAccessFile log;
    private Path file;

    @Override
    public void open(Path folder, Settings settings) throws Exception {
        file = folder.resolve("log");
        log = new RandomAccessFile(file.toFile(), "rw");
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        int valid = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', valid)) {
            String[] parts = text.substring(valid, end).split(" ", 2);
            if (parts.length < 2 || !parts[0].equals(checksum(parts[1]))) break;
            for (String change : parts[1].split(",", -1)) {
                String[] pair = change.split("=", 2);
                entries.compute(pair[0], (_, _) -> pair.length == 1 ? null : pair[1]);
            }
            valid = end + 1;
        }
        log.setLength(valid);
        log.seek(valid);
        fsync();
    }

    private static String checksum(String text) {
        var crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.ISO_8859_1));
        return Long.toString(crc.getValue());
    }

    @Override
    public void close() throws Exception {
        flush();
        log.close();
    }

    @Override
    public synchronized void write(Map<String, String> batch, boolean sync) throws Exception {
        append(batch, sync);
        if (sync) flush();
        batch.forEach((key, value) -> entries.compute(key, (_, _) -> value));
    }

    protected void append(Map<String, String> batch, boolean sync) throws IOException {
        String line = batch.entrySet().stream()
                .map(it -> it.getValue() == null ? it.getKey() : it.getKey() + "=" + it.getValue())
                .collect(Collectors.joining(","));
        unsynced.append(checksum(line)).append(' ').append(line).append('\n');
    }

    protected synchronized void flush() throws IOException {
        log.writeBytes(unsynced.toString());
        unsynced.setLength(0);
        fsync();
    }

    protected void fsync() throws IOException {
        log.getFD().sync();
    }

    @Override
    public synchronized String get(String key) throws Exception {
        return entries.get(key);
    }

    @Override
    public synchronized List<Map.Entry<String, String>> scan(String from, String to) throws Exception {
        return entries.subMap(from, to).entrySet().stream()
                .map(Map.Entry::copyOf)
                .toList();
    }

    @Override
    public synchronized Snapshot snapshot() {
        var copy = new TreeMap<>(entries);
        return (from, to) -> List.copyOf(copy.subMap(from, to).entrySet());
    }

    @Override
    public void backupTo(Path folder) throws IOException {
        Files.write(Files.createDirectory(folder).resolve("log"), Files.readAllBytes(file));
    }

    @Override
    public Map<String, Task> maintenance() {
        return Map.of("flush", this::flush);
    }
}
