//DESCRIPTION RocksDB: ./jbang run_all.java 801-802 --target rocksdb
//DEPS org.rocksdb:rocksdbjni:11.8.1

import static java.nio.charset.StandardCharsets.UTF_8;

import driver.Engine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.RocksObject;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** RocksDB with tiny memtables, files and levels. Its claims are in docs/systems/library.md. */
public class RocksDb implements Engine {
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private DBOptions databaseOptions;
    private ColumnFamilyOptions familyOptions;
    private RocksDB db;
    private boolean deletesRanges;
    private boolean scansBackward;

    @Override
    public void open(Path folder, Settings settings) throws RocksDBException {
        RocksDB.loadLibrary();
        deletesRanges = settings.choose("delete", "key", "range").equals("range");
        scansBackward = settings.choose("scan", "forward", "backward").equals("backward");
        databaseOptions = drawDatabaseOptions(settings);
        familyOptions = drawFamilyOptions(settings);
        List<ColumnFamilyDescriptor> descriptors = List.of("default", "second").stream()
                .limit(settings.choose("column-families", 1, 2))
                .map(name -> new ColumnFamilyDescriptor(bytes(name), familyOptions))
                .toList();
        db = RocksDB.open(databaseOptions, folder.toString(), descriptors, families);
    }

    private static DBOptions drawDatabaseOptions(Settings settings) {
        var options = new DrawnOptions<DBOptions>(settings, DBOptions::getDBOptionsFromProps);
        options.set("create_if_missing", "true");
        options.set("create_missing_column_families", "true");
        options.set("keep_log_file_num", "2");
        options.set("max_file_opening_threads", "2");
        options.set("manifest_preallocation_size", "16384");
        options.draw("max_manifest_file_size", "1048576", "2048");
        options.draw("max_total_wal_size", "0", "131072");
        options.draw("max_open_files", "-1", "20");
        options.draw("max_subcompactions", "1", "3");
        options.draw("bytes_per_sync", "0", "16384");
        options.draw("wal_compression", "kNoCompression", "kZSTD");
        options.drawFlag("avoid_flush_during_recovery");
        options.drawFlag("avoid_unnecessary_blocking_io");
        options.drawFlag("track_and_verify_wals_in_manifest");
        options.drawFlag("optimize_manifest_for_recovery");
        options.drawFlag("reuse_manifest_on_open");
        options.drawFlag("async_wal_precreate");
        options.drawFlag("manual_wal_flush");
        options.drawFlag("allow_mmap_reads");
        options.drawFlag("use_fsync");
        // RocksDB refuses the two together
        if (!options.drawFlag("enable_pipelined_write")) options.drawFlag("atomic_flush");
        return options.build();
    }

    private static ColumnFamilyOptions drawFamilyOptions(Settings settings) {
        var options =
                new DrawnOptions<ColumnFamilyOptions>(settings, ColumnFamilyOptions::getColumnFamilyOptionsFromProps);
        options.set("max_write_buffer_number", "3");
        options.set("max_bytes_for_level_multiplier", "3");
        options.draw("write_buffer_size", "65536", "262144", "1048576");
        options.draw("min_write_buffer_number_to_merge", "1", "2");
        options.draw("target_file_size_base", "262144", "65536");
        options.draw("max_bytes_for_level_base", "524288", "131072");
        options.draw("level0_file_num_compaction_trigger", "4", "2");
        options.draw("compaction_style", "kCompactionStyleLevel", "kCompactionStyleUniversal");
        options.draw("compression", "kNoCompression", "kSnappyCompression", "kLZ4Compression", "kZSTD");
        options.draw("max_sequential_skip_in_iterations", "8", "1");
        options.draw("memtable_op_scan_flush_trigger", "0", "10");
        options.draw("min_tombstones_for_range_conversion", "0", "2");
        options.drawFlag("level_compaction_dynamic_level_bytes");
        if (options.drawFlag("enable_blob_files")) {
            options.set("blob_file_size", "262144");
            options.set("enable_blob_garbage_collection", "true");
            options.draw("min_blob_size", "1024", "16");
        }
        options.set(
                "block_based_table_factory",
                "{filter_policy=bloomfilter:10:false;block_size=%s;block_cache=%s;index_type=%s}"
                        .formatted(
                                settings.choose("block-size", 4096, 256),
                                settings.choose("block-cache", "8M", "64K"),
                                settings.choose("index-type", "kBinarySearch", "kTwoLevelIndexSearch")));
        return options.build();
    }

    @Override
    public void close() throws RocksDBException {
        families.forEach(ColumnFamilyHandle::close);
        db.closeE();
        familyOptions.close();
        databaseOptions.close();
    }

    @Override
    public void write(Map<String, String> batch, boolean sync) throws RocksDBException {
        try (var updates = new WriteBatch();
                var options = new WriteOptions()) {
            for (var entry : batch.entrySet()) {
                String key = entry.getKey();
                if (entry.getValue() != null) updates.put(familyOf(key), bytes(key), bytes(entry.getValue()));
                else if (deletesRanges) updates.deleteRange(familyOf(key), bytes(key), bytes(key + '\0'));
                else updates.delete(familyOf(key), bytes(key));
            }
            db.write(options.setSync(sync), updates);
        }
    }

    @Override
    public String get(String key) throws RocksDBException {
        byte[] value = db.get(familyOf(key), bytes(key));
        return value == null ? null : text(value);
    }

    @Override
    public List<Map.Entry<String, String>> scan(String from, String to) throws RocksDBException {
        try (var options = new ReadOptions()) {
            return scanFamilies(options, from, to);
        }
    }

    @Override
    public Snapshot snapshot() {
        var snapshot = db.getSnapshot();
        return new Snapshot() {
            @Override
            public List<Map.Entry<String, String>> scan(String from, String to) throws RocksDBException {
                try (var options = new ReadOptions()) {
                    return scanFamilies(options.setSnapshot(snapshot), from, to);
                }
            }

            @Override
            public void close() {
                db.releaseSnapshot(snapshot);
            }
        };
    }

    @Override
    public void verify() throws RocksDBException {
        db.verifyChecksum();
    }

    @Override
    public void backupTo(Path folder) throws RocksDBException {
        try (var checkpoint = Checkpoint.create(db)) {
            checkpoint.createCheckpoint(folder.toString());
        }
    }

    @Override
    public Map<String, Task> maintenance() {
        return Map.of("flush", this::flush, "compact", this::compact, "sync-wal", () -> db.flushWal(true));
    }

    private void flush() throws RocksDBException {
        try (var options = new FlushOptions()) {
            db.flush(options, families);
        }
    }

    private void compact() throws RocksDBException {
        for (ColumnFamilyHandle family : families) db.compactRange(family);
    }

    private List<Map.Entry<String, String>> scanFamilies(ReadOptions options, String from, String to)
            throws RocksDBException {
        List<RocksIterator> iterators = db.newIterators(families, options);
        try {
            List<Map.Entry<String, String>> entries = new ArrayList<>();
            for (RocksIterator iterator : iterators) {
                entries.addAll(scansBackward ? readBackward(iterator, from, to) : readForward(iterator, from, to));
                iterator.status();
            }
            if (iterators.size() > 1) entries.sort(Map.Entry.comparingByKey());
            return entries;
        } finally {
            iterators.forEach(RocksIterator::close);
        }
    }

    private static List<Map.Entry<String, String>> readForward(RocksIterator iterator, String from, String to) {
        List<Map.Entry<String, String>> entries = new ArrayList<>();
        for (iterator.seek(bytes(from)); iterator.isValid(); iterator.next()) {
            String key = text(iterator.key());
            if (key.compareTo(to) >= 0) break;
            entries.add(Map.entry(key, text(iterator.value())));
        }
        return entries;
    }

    private static List<Map.Entry<String, String>> readBackward(RocksIterator iterator, String from, String to) {
        List<Map.Entry<String, String>> entries = new ArrayList<>();
        for (iterator.seekForPrev(bytes(to)); iterator.isValid(); iterator.prev()) {
            String key = text(iterator.key());
            if (key.compareTo(from) < 0) break;
            if (!key.equals(to)) entries.add(Map.entry(key, text(iterator.value())));
        }
        return entries.reversed();
    }

    private ColumnFamilyHandle familyOf(String key) {
        return families.get(Math.floorMod(key.hashCode(), families.size()));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    /** Options by their names in RocksDB's option files, so that a release can do without those that it lacks. */
    private static final class DrawnOptions<T extends RocksObject> {
        private final Properties accepted = new Properties();
        private final Settings settings;
        private final Function<Properties, T> parser;

        DrawnOptions(Settings settings, Function<Properties, T> parser) {
            this.settings = settings;
            this.parser = parser;
        }

        void set(String name, String value) {
            var option = new Properties();
            option.setProperty(name, value);
            try (T parsed = parser.apply(option)) {
                if (parsed == null) System.out.println("this release has no option " + name + "=" + value);
                else accepted.setProperty(name, value);
            }
        }

        void draw(String name, String... values) {
            set(name, settings.choose(name.replace('_', '-'), values));
        }

        /** Returns whether the option is on. */
        boolean drawFlag(String name) {
            draw(name, "false", "true");
            return Boolean.parseBoolean(accepted.getProperty(name));
        }

        T build() {
            return parser.apply(accepted);
        }
    }
}
