//DESCRIPTION H2's MVStore: ./jbang run_all.java 801-802 --target h2
//DEPS com.h2database:h2:2.5.252

import driver.Engine;
import driver.FaultModel;
import driver.Place;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

/**
 * The storage engine of H2. Its claims are in docs/systems/library.md.
 *
 * <p>MVStore assumes that unsynced data reaches the disk within its retention time. That time is short here, so that
 * space is reused soon. Each commit is therefore synced, and an unsynced write stays in memory until the next one.
 */
public class H2 implements Engine {
    /** A commit stores all changes so far, so neither it nor a reader may come in the middle of a batch. */
    private final Lock batchLock = new ReentrantLock(true);

    private MVStore store;
    private MVMap<String, String> map;
    private int retentionMs;
    private int closeCompactionMs;

    /** H2 promises no durability in a power failure. It has none if the file header is stored before its chunk. */
    @Override
    public FaultModel faultModel(Place node) {
        return FaultModel.STANDARD.without("torn-write");
    }

    @Override
    public void open(Path folder, Settings settings) {
        var builder = new MVStore.Builder()
                .fileName(folder.resolve("store.mv").toString())
                .autoCommitDisabled()
                .autoCommitBufferSize(0)
                .cacheSize(settings.choose("cache-mb", 16, 1))
                .pageSplitSize(settings.choose("page-bytes", 16384, 4096, 512));
        if (settings.choose("compression", "off", "on").equals("on")) builder.compress();
        retentionMs = settings.choose("retention-ms", 0, 50, 500);
        closeCompactionMs = settings.choose("close-compaction-ms", 0, 200); // an SQL database has 200
        store = builder.open();
        store.sync(); // the last commit of a killed process may be in the page cache only
        store.setRetentionTime(retentionMs);
        map = store.openMap("entries");
        commit();
    }

    @Override
    public void close() {
        commit();
        store.close(closeCompactionMs);
    }

    @Override
    public void write(Map<String, String> batch, boolean sync) {
        locked(() -> {
            batch.forEach((key, value) -> {
                if (value == null) map.remove(key);
                else map.put(key, value);
            });
            if (sync) commit();
        });
    }

    @Override
    public String get(String key) {
        try (Version version = snapshot()) {
            return version.view.get(key);
        }
    }

    @Override
    public List<Map.Entry<String, String>> scan(String from, String to) {
        try (Version version = snapshot()) {
            return version.scan(from, to);
        }
    }

    @Override
    public Version snapshot() {
        batchLock.lock();
        try {
            return new Version();
        } finally {
            batchLock.unlock();
        }
    }

    /** MVStore has no integrity check. This reads each page, and compares the tree's counts with its keys. */
    @Override
    public void verify() {
        long position = 0;
        for (String key : map.keySet()) {
            if (map.getKeyIndex(key) != position)
                throw new IllegalStateException(key + " is key " + position + ", not " + map.getKeyIndex(key));
            position++;
        }
        if (position != map.sizeAsLong())
            throw new IllegalStateException("the map has " + position + " keys, but its size is " + map.sizeAsLong());
    }

    @Override
    public Map<String, Task> maintenance() {
        return Map.of(
                "commit", () -> locked(this::commit),
                "compact", () -> locked(this::compact),
                "compact-file", () -> locked(this::compactFile));
    }

    private void commit() {
        store.commit();
        store.sync();
    }

    private void compact() {
        store.compact(90, 1 << 20);
        commit();
    }

    private void compactFile() {
        commit();
        store.compactFile(20);
        store.sync();
        store.setRetentionTime(retentionMs); // compactFile() leaves it at 0
    }

    private void locked(Runnable action) {
        batchLock.lock();
        try {
            action.run();
        } finally {
            batchLock.unlock();
        }
    }

    /** The map as it is now. Its chunks are not overwritten until it is closed. */
    public final class Version implements Snapshot {
        private final MVStore.TxCounter usage = store.registerVersionUsage();
        private final MVMap<String, String> view = map.openVersion(store.getCurrentVersion());

        @Override
        public List<Map.Entry<String, String>> scan(String from, String to) {
            List<Map.Entry<String, String>> entries = new ArrayList<>();
            var cursor = view.cursor(from);
            while (cursor.hasNext() && cursor.next().compareTo(to) < 0)
                entries.add(Map.entry(cursor.getKey(), cursor.getValue()));
            return entries;
        }

        @Override
        public void close() {
            store.deregisterVersionUsage(usage);
        }
    }
}
