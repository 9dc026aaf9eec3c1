//DEPS com.h2database:h2:2.4.240
//JAVA 25+

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/** After a kill at the end of a compaction, an MVStore overwrites a live chunk, and loses later synced commits. */
public class H2OverwritesMovedChunk {
    private static final int STORES = 100;
    private static final int COMMITS = 19;

    /** A copy of the file from before each truncation, as a kill would leave it. */
    private static final List<byte[]> beforeTruncations = new ArrayList<>();

    public static void main(String[] args) throws IOException {
        FilePath.register(new ObservedPath());
        Path folder = Files.createTempDirectory("h2-stale-chunk-copy");
        int exitCode;
        try {
            int damaged = 0;
            for (int seed = 1; seed <= STORES; seed++) {
                if (losesCommit(folder, seed, List.of(args).contains("control"))) damaged++;
            }
            System.out.println(damaged + " of " + STORES + " stores lost a synced commit");
            exitCode = damaged > 0 ? 1 : 0;
        } catch (Exception e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        System.exit(exitCode);
    }

    private static boolean losesCommit(Path folder, int seed, boolean control) throws IOException {
        var random = new Random(seed);
        Path file = folder.resolve(seed + ".mv");
        Path crashed = folder.resolve(seed + "-crashed.mv");
        try (MVStore store = open("observed:" + file)) {
            for (int number = 1; number <= COMMITS; number++) {
                store.openMap("data").put(random.nextInt(200), "x".repeat(random.nextInt(3000)));
                commit(store, number);
            }
            beforeTruncations.clear();
            store.compactFile(10_000);
            if (beforeTruncations.isEmpty()) throw new IllegalStateException("the compaction truncated nothing");
            Files.write(crashed, control ? Files.readAllBytes(file) : beforeTruncations.getLast());
        }
        try (MVStore store = open(crashed.toString())) {
            if (lastCommit(store) != COMMITS) throw new IllegalStateException("the first recovery lost a commit");
            commit(store, COMMITS + 1);
        }
        try (MVStore store = open(crashed.toString())) {
            if (lastCommit(store) == COMMITS + 1) return false;
            System.out.println("store " + seed + ": has commit " + lastCommit(store) + " of " + (COMMITS + 1));
        } catch (MVStoreException e) {
            System.out.println("store " + seed + ": " + e.getMessage());
        }
        return true;
    }

    private static MVStore open(String file) {
        return new MVStore.Builder().fileName(file).autoCommitDisabled().open();
    }

    private static void commit(MVStore store, int number) {
        store.openMap("commits").put("last", number);
        store.commit();
        store.sync();
    }

    private static int lastCommit(MVStore store) {
        return store.<String, Integer>openMap("commits").getOrDefault("last", 0);
    }

    /** The ordinary file system, with an {@link ObservedFile} for each file. */
    public static class ObservedPath extends FilePathWrapper {
        @Override
        public String getScheme() {
            return "observed";
        }

        @Override
        public FileChannel open(String mode) throws IOException {
            return new ObservedFile(Path.of(getBase().toString()), getBase().open(mode));
        }
    }

    /** Passes each call on, and copies the file before a truncation. */
    private static class ObservedFile extends FileBaseDefault {
        private final Path path;
        private final FileChannel file;

        ObservedFile(Path path, FileChannel file) {
            this.path = path;
            this.file = file;
        }

        @Override
        protected void implTruncate(long size) throws IOException {
            beforeTruncations.add(Files.readAllBytes(path));
            file.truncate(size);
        }

        @Override
        public synchronized int read(ByteBuffer target, long position) throws IOException {
            return file.read(target, position);
        }

        @Override
        public synchronized int write(ByteBuffer source, long position) throws IOException {
            return file.write(source, position);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void force(boolean metadata) throws IOException {
            file.force(metadata);
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return file.tryLock(position, size, shared);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }
    }
}
