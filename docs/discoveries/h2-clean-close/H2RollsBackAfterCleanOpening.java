//DEPS com.h2database:h2:2.5.252
//JAVA 25+

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.h2.mvstore.MVStore;

/** An MVStore falls back to a much older version after a crash in the first commit since a clean close. */
public class H2RollsBackAfterCleanOpening {
    private static final int COMMITS = 15;
    private static final int HEADER_BYTES = 2 * 4096;

    public static void main(String[] args) throws IOException {
        Path folder = Files.createTempDirectory("h2-clean-close");
        int exitCode;
        try {
            exitCode = showsBug(folder, List.of(args).contains("control")) ? 1 : 0;
        } catch (Exception e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        System.exit(exitCode);
    }

    private static boolean showsBug(Path folder, boolean control) throws IOException, InterruptedException {
        Path file = folder.resolve("store.mv");
        Path crashed = folder.resolve("crashed.mv");
        try (MVStore store = open(file)) {
            store.openMap("constants").put("key", "value"); // keeps the first chunk alive
            for (int number = 1; number <= COMMITS; number++) commit(store, number);
        }
        try (MVStore store = open(file)) {
            Thread.sleep(store.getRetentionTime() + 1000L); // now file space is reused
            byte[] before = Files.readAllBytes(file);
            commit(store, COMMITS + 1);

            // A commit writes its chunk, and then the file header. A kill between the two leaves the old header.
            byte[] after = Files.readAllBytes(file);
            if (!control) System.arraycopy(before, 0, after, 0, HEADER_BYTES);
            Files.write(crashed, after);
        }
        System.out.println("synced before the crash: commit " + COMMITS);
        int recovered = lastCommit(crashed);
        System.out.println("after the recovery: commit " + recovered);
        return recovered < COMMITS;
    }

    private static MVStore open(Path file) {
        var builder = new MVStore.Builder().fileName(file.toString());
        return builder.autoCommitDisabled().open();
    }

    private static void commit(MVStore store, int number) {
        store.openMap("data").put("last", number);
        store.commit();
        store.sync();
    }

    private static int lastCommit(Path file) {
        try (MVStore store = open(file)) {
            return store.<String, Integer>openMap("data").getOrDefault("last", 0);
        }
    }
}
