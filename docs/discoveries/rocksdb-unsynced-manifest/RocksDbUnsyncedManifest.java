//DEPS org.rocksdb:rocksdbjni:11.8.1
//JAVA 25+

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * With optimize_manifest_for_recovery, a kill during a compaction and a later power loss corrupt a database.
 *
 * <p>It needs Linux, strace and root, to mount a file system image.
 */
public class RocksDbUnsyncedManifest {
    private static final String OPTIMIZE = "optimize_manifest_for_recovery";
    private static final String AVOID_FLUSH = "avoid_flush_during_recovery";
    private static final int KILLED = 128 + 9;

    public static void main(String[] args) throws IOException, RocksDBException {
        if (args.length > 0) {
            dieInCompaction(Path.of(args[0]), List.of(args).subList(1, args.length));
            return;
        }
        Path folder = Files.createTempDirectory("rocksdb-unsynced-manifest");
        int exitCode;
        try {
            exitCode = showsBug(folder) ? 1 : 0;
        } catch (Exception | LinkageError e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        System.exit(exitCode);
    }

    private static boolean showsBug(Path folder) throws IOException, RocksDBException {
        List<String> both = List.of(OPTIMIZE, AVOID_FLUSH);
        if (!survives(folder, List.of(OPTIMIZE), false)
                || !survives(folder, List.of(AVOID_FLUSH), false)
                || !survives(folder, both, true)) throw new IllegalStateException("a control failed");
        return !survives(folder, both, false);
    }

    private static boolean survives(Path folder, List<String> enabled, boolean syncAfterKill)
            throws IOException, RocksDBException {
        try (Disk disk = Disk.create(Files.createTempDirectory(folder, "run"));
                var options = options(enabled)) {
            runChild(disk.root(), enabled);
            if (syncAfterKill) run("sync", manifest(disk.root()).toString());
            try (var db = RocksDB.open(options, disk.root().toString())) {
                // The first sync of a new WAL commits the journal of ext4, as its timer would within 5 s.
                putSynced(db, "later");
                try (Disk crashed = disk.afterPowerLoss()) {
                    String result = check(options, crashed.root());
                    System.out.printf(
                            "optimize %s, avoid flush %s, sync after the kill %s: %s%n",
                            enabled.contains(OPTIMIZE), enabled.contains(AVOID_FLUSH), syncAfterKill, result);
                    return result.equals("ok");
                }
            }
        }
    }

    private static String check(Options options, Path root) {
        try (var db = RocksDB.open(options, root.toString())) {
            for (String key : List.of("flushed", "unflushed", "later"))
                if (db.get(bytes(key)) == null) return "lost " + key;
            return "ok";
        } catch (RocksDBException e) {
            return e.getMessage().replace(root + "/", "");
        }
    }

    private static void runChild(Path root, List<String> enabled) throws IOException {
        var child = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + root.getParent(),
                "-cp",
                System.getProperty("java.class.path"),
                RocksDbUnsyncedManifest.class.getName(),
                root.toString());
        child.command().addAll(enabled);
        int exitCode = child.inheritIO().start().onExit().join().exitValue();
        if (exitCode != KILLED) throw new IOException("the child was not killed: exit code " + exitCode);
    }

    private static void dieInCompaction(Path root, List<String> enabled) throws IOException, RocksDBException {
        try (var options = options(enabled);
                var db = RocksDB.open(options, root.toString());
                var flush = new FlushOptions();
                var compaction = new CompactionOptions()) {
            for (int table = 0; table < 2; table++) {
                putSynced(db, "flushed");
                db.flush(flush);
            }
            // With an empty WAL, the recovery would write to the manifest, and so sync it.
            putSynced(db, "unflushed");
            List<String> tables = db.getLiveFilesMetaData().stream()
                    .map(LiveFileMetaData::fileName)
                    .toList();
            killAtNextSync(manifest(root));
            // The recovery would move a table from any other level to the last one, which also syncs the manifest.
            db.compactFiles(compaction, tables, options.numLevels() - 1, 0, null);
        }
    }

    /** Has strace kill this process before its next sync of the file takes effect. */
    private static void killAtNextSync(Path file) throws IOException {
        String pid = Long.toString(ProcessHandle.current().pid());
        String kill = "inject=fsync,fdatasync:signal=KILL";
        var strace =
                new ProcessBuilder("strace", "-f", "-o", "/dev/null", "-p", pid, "-P", file.toString(), "-e", kill);
        String line = strace.start().errorReader().readLine();
        if (line == null || !line.contains(" attached")) throw new IOException("strace did not attach: " + line);
    }

    /** The Java API has no setter for the experimental option. */
    private static Options options(List<String> enabled) {
        RocksDB.loadLibrary();
        var properties = new Properties();
        properties.setProperty("create_if_missing", "true");
        for (String name : enabled) properties.setProperty(name, "true");
        try (var database = DBOptions.getDBOptionsFromProps(properties);
                var family = new ColumnFamilyOptions()) {
            return new Options(database, family);
        }
    }

    private static void putSynced(RocksDB db, String key) throws RocksDBException {
        try (var options = new WriteOptions()) {
            db.put(options.setSync(true), bytes(key), bytes("value"));
        }
    }

    private static Path manifest(Path root) throws IOException {
        return root.resolve(Files.readString(root.resolve("CURRENT")).strip());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static void run(String... command) throws IOException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) throw new IOException(command[0] + ": " + output);
    }

    /** A real ext4 with default options. A copy of its image lacks what is only in its page cache. */
    private record Disk(Path image, Path root) implements AutoCloseable {
        static Disk create(Path folder) throws IOException {
            Path image = folder.resolve("before.img");
            run("mkfs.ext4", "-q", "-b", "4096", image.toString(), "512M");
            return mount(image, folder.resolve("before"));
        }

        Disk afterPowerLoss() throws IOException {
            Path copy = image.resolveSibling("after.img");
            run("cp", image.toString(), copy.toString());
            return mount(copy, root.resolveSibling("after"));
        }

        @Override
        public void close() throws IOException {
            run("umount", "-l", root.toString());
        }

        private static Disk mount(Path image, Path root) throws IOException {
            Files.createDirectory(root);
            run("mount", "-o", "loop", image.toString(), root.toString());
            return new Disk(image, root);
        }
    }
}
