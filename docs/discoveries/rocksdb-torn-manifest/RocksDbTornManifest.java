//DEPS org.rocksdb:rocksdbjni:11.8.1
//JAVA 25+

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** RocksDB does not open if the last append to its manifest is torn at a sector. The crash state is constructed. */
public class RocksDbTornManifest {
    private static final int SECTOR = 512;
    private static final int RECORD_HEADER = 7;

    public static void main(String[] args) throws IOException {
        Path folder = Files.createTempDirectory("rocksdb-torn-manifest");
        int exitCode;
        try {
            exitCode = showsBug(folder) ? 1 : 0;
        } catch (Exception e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        System.exit(exitCode);
    }

    private static boolean showsBug(Path folder) throws Exception {
        Path live = folder.resolve("live");
        try (var options = new Options().setCreateIfMissing(true).setDisableAutoCompactions(true);
                var synced = new WriteOptions().setSync(true);
                var flush = new FlushOptions();
                var db = RocksDB.open(options, live.toString())) {
            db.disableFileDeletions(); // a flush deletes its WAL only after the manifest's sync
            Path manifest =
                    live.resolve(Files.readString(live.resolve("CURRENT")).strip());
            for (int i = 0; i < 15; i++) {
                byte[] key = ("key" + i).getBytes(UTF_8);
                db.put(synced, key, key);
                int start = (int) Files.size(manifest);
                db.flush(flush);
                byte[] whole = Files.readAllBytes(manifest);
                int tear = (start / SECTOR + 1) * SECTOR;
                if (tear <= start + RECORD_HEADER || tear >= whole.length) continue;
                System.out.println("the append covers bytes " + start + " to " + whole.length + ", torn at " + tear);
                byte[] cut = Arrays.copyOf(whole, tear);
                if (!recovers("cut", manifest, cut, key)) throw new IOException("the control fails");
                return !recovers("zeroed", manifest, Arrays.copyOf(cut, whole.length), key);
            }
        }
        throw new IOException("no append crossed a sector");
    }

    private static boolean recovers(String name, Path manifest, byte[] content, byte[] key) throws IOException {
        Path copy = Files.createDirectory(manifest.getParent().resolveSibling(name));
        try (var files = Files.list(manifest.getParent())) {
            for (Path file : files.toList()) Files.copy(file, copy.resolve(file.getFileName()));
        }
        Files.write(copy.resolve(manifest.getFileName()), content);
        try (var db = RocksDB.open(copy.toString())) {
            boolean found = db.get(key) != null;
            System.out.println(name + ": opens, has the last write: " + found);
            return found;
        } catch (RocksDBException e) {
            System.out.println(name + ": " + e.getMessage().replace(copy + "/", ""));
            return false;
        }
    }
}
