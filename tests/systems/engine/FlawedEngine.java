//SOURCES LogEngine.java
package systems.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** A {@link LogEngine} with the defect of the setting {@code flaw}. */
public class FlawedEngine extends LogEngine {
    private static final String[] FLAWS = {
        "none",
        "no-fsync",
        "logs-only-synced",
        "splits-batches",
        "drops-tombstones",
        "scans-in-halves",
        "live-snapshots",
        "backup-skips-log",
        "stale-lock",
        "stale-count",
        "filter-misses-keys",
        "truncates-values",
        "close-drops-buffer",
        "compaction-throws",
        "recovery-hangs",
        "recovery-is-not-atomic",
        "open-throws",
        "open-hangs",
        "open-exits",
        "data-outside",
        "copy-outside"
    };

    private final Map<String, String> olderSegments = new HashMap<>();
    private String flaw;
    private Path lock;
    private boolean crashed;

    @Override
    public void open(Path folder, Settings settings) throws Exception {
        flaw = settings.choose("flaw", FLAWS);
        lock = folder.resolve("lock");
        crashed = Files.exists(lock);
        if (has("open-throws") || (crashed && has("stale-lock"))) throw new IOException("the store is locked");
        if (has("open-hangs") || (crashed && has("recovery-hangs"))) new CountDownLatch(1).await();
        if (has("open-exits")) Runtime.getRuntime().halt(7);
        if (has("copy-outside") && Files.exists(Path.of("log"))) Files.move(Path.of("log"), folder.resolve("log"));
        if (crashed && has("recovery-is-not-atomic")) {
            Files.move(folder.resolve("log"), folder.resolve("recovering"));
            Files.move(folder.resolve("recovering"), folder.resolve("log"));
        }
        Files.writeString(lock, "");
        super.open(has("data-outside") ? Path.of("") : folder, settings);
    }

    private boolean has(String name) {
        return flaw.equals(name);
    }

    @Override
    public void close() throws Exception {
        if (!has("close-drops-buffer")) super.close();
        if (has("copy-outside")) Files.copy(lock.resolveSibling("log"), Path.of("log"));
        Files.delete(lock);
    }

    @Override
    protected void append(Map<String, String> batch, boolean sync) throws IOException {
        if (has("logs-only-synced") && !sync) return;
        Optional<String> put =
                batch.keySet().stream().filter(key -> batch.get(key) != null).findFirst();
        if (has("splits-batches") && put.isPresent()) {
            super.append(Map.of(put.get(), batch.get(put.get())), sync);
            flush();
        }
        super.append(batch, sync);
    }

    @Override
    protected void fsync() throws IOException {
        if (!has("no-fsync")) super.fsync();
    }

    @Override
    public synchronized String get(String key) throws Exception {
        String value = super.get(key);
        if (value == null) return null;
        if (has("truncates-values") && value.length() > 40) return value.substring(0, 40);
        return has("filter-misses-keys") && key.matches("k.*7") ? null : value;
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // one flaw lets writers in
    public List<Map.Entry<String, String>> scan(String from, String to) throws Exception {
        List<Map.Entry<String, String>> first = super.scan(from, to);
        if (!has("scans-in-halves") || first.isEmpty()) return first;
        Thread.sleep(20);
        int half = first.size() / 2;
        return Stream.concat(
                        first.stream().limit(half), super.scan(first.get(half).getKey(), to).stream())
                .toList();
    }

    @Override
    public synchronized Snapshot snapshot() {
        return has("live-snapshots") ? this::scan : super.snapshot();
    }

    @Override
    public void backupTo(Path folder) throws IOException {
        super.backupTo(folder);
        if (has("backup-skips-log")) Files.delete(folder.resolve("log"));
    }

    @Override
    public void verify() {
        if (crashed && has("stale-count")) throw new IllegalStateException("the header has a wrong count");
    }

    @Override
    public Map<String, Task> maintenance() {
        return Map.of("compact", this::compact);
    }

    private synchronized void compact() throws IOException {
        if (has("compaction-throws")) throw new IOException("a segment is missing");
        if (!has("drops-tombstones")) return;
        olderSegments.putAll(entries);
        entries.putAll(olderSegments);
    }
}
