//JAVA 25+
//DEPS org.mapdb:mapdb:3.1.0
//DEPS org.jetbrains.kotlin:kotlin-stdlib:1.9.25
//DEPS com.google.guava:guava:33.8.0-jre

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.mapdb.DB;
import org.mapdb.DBMaker;
import org.mapdb.Serializer;

/** Kills a process during its second commit, and reads the store. Exits with 1 if it shows neither commit. */
public class MapDbKillInCommit {
    private static final int KEYS = 5000;
    private static final String OLD = "old".repeat(10);
    private static final String NEW = "new".repeat(1000);

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(2); // 1 is for the bug
        });
        if (args.length > 0) {
            commitTwice(Path.of(args[0]));
            return;
        }
        boolean damaged = false;
        for (int attempt = 0; attempt < 5 && !damaged; attempt++) {
            Path folder = Files.createTempDirectory("mapdb");
            try {
                killInCommit(folder.resolve("store.db"));
                damaged = isDamaged(folder.resolve("store.db"));
            } finally {
                delete(folder);
            }
        }
        System.exit(damaged ? 1 : 0);
    }

    private static void commitTwice(Path file) {
        try (DB db = open(file)) {
            Map<Integer, String> map = entries(db);
            for (int key = 0; key < KEYS; key++) map.put(key, OLD);
            db.commit();
            System.out.println(file.toFile().length());
            for (int key = 0; key < KEYS; key++) map.put(key, NEW);
            db.commit();
        }
    }

    /** The main file grows once the second commit has synced its log. */
    private static void killInCommit(Path file) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String program = System.getProperty("jdk.launcher.sourcefile", MapDbKillInCommit.class.getName());
        Process child = new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), program, file.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var output = child.inputReader()) {
            long committedSize = Long.parseLong(output.readLine());
            while (child.isAlive() && Files.size(file) == committedSize) Thread.sleep(1);
            Thread.sleep(10);
        } finally {
            child.destroyForcibly().waitFor();
        }
    }

    private static boolean isDamaged(Path file) {
        Map<String, Integer> counts = new TreeMap<>();
        try (DB db = open(file)) {
            Map<Integer, String> map = entries(db);
            for (int key = 0; key < KEYS; key++) counts.merge(stateOf(map, key), 1, Integer::sum);
        }
        System.out.println("keys after the kill: " + counts);
        return !counts.equals(Map.of("old", KEYS)) && !counts.equals(Map.of("new", KEYS));
    }

    private static String stateOf(Map<Integer, String> map, int key) {
        try {
            String value = map.get(key);
            if (value == null) return "missing";
            if (value.equals(OLD)) return "old";
            return value.equals(NEW) ? "new" : "wrong";
        } catch (RuntimeException | AssertionError e) {
            return e.getClass().getSimpleName();
        }
    }

    private static DB open(Path file) {
        return DBMaker.fileDB(file.toFile()).transactionEnable().make();
    }

    private static Map<Integer, String> entries(DB db) {
        return db.hashMap("entries", Serializer.INTEGER, Serializer.STRING).createOrOpen();
    }

    private static void delete(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
    }
}
