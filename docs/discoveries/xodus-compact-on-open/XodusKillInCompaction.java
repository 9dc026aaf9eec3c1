//JAVA 25+
//DEPS org.jetbrains.xodus:xodus-environment:2.0.1
//DEPS org.jetbrains.xodus:xodus-openAPI:2.0.1
//DEPS org.jetbrains.xodus:xodus-utils:2.0.1

import static jetbrains.exodus.bindings.StringBinding.stringToEntry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import jetbrains.exodus.ExodusException;
import jetbrains.exodus.env.Environment;
import jetbrains.exodus.env.EnvironmentConfig;
import jetbrains.exodus.env.Environments;
import jetbrains.exodus.env.Store;
import jetbrains.exodus.env.StoreConfig;
import jetbrains.exodus.env.Transaction;

/** Kills a process that compacts a cleanly closed environment. Exits with 1 if keys are lost. */
public class XodusKillInCompaction {
    private static final int KEYS = 1000;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(2); // 1 is for the bug
        });
        if (args.length > 0) {
            open(Path.of(args[0]), true).close();
            return;
        }
        boolean lost = false;
        for (int attempt = 0; attempt < 10 && !lost; attempt++) {
            Path folder = Files.createTempDirectory("xodus");
            try {
                fill(folder);
                killInCompaction(folder);
                lost = lacksKeys(folder);
            } finally {
                delete(folder);
            }
        }
        System.exit(lost ? 1 : 0);
    }

    private static void fill(Path folder) {
        try (Environment environment = open(folder, false)) {
            for (int i = 0; i < KEYS; i++) {
                var key = stringToEntry("key" + i);
                environment.executeInTransaction(txn -> store(txn).put(txn, key, stringToEntry("v".repeat(20_000))));
            }
        }
    }

    /** The kill comes once a log file from the middle has been renamed. */
    private static void killInCompaction(Path folder) throws Exception {
        Path renamed;
        try (var files = Files.list(folder)) {
            var names =
                    files.map(file -> file.getFileName().toString()).sorted().toList();
            renamed = folder.resolve(names.get(names.size() * 3 / 4).replace(".xd", ".del"));
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String program = System.getProperty("jdk.launcher.sourcefile", XodusKillInCompaction.class.getName());
        String classPath = System.getProperty("java.class.path");
        Process child = new ProcessBuilder(java, "-cp", classPath, program, folder.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        while (child.isAlive() && !Files.exists(renamed)) Thread.sleep(0, 200_000);
        child.destroyForcibly().waitFor();
    }

    private static boolean lacksKeys(Path folder) {
        try (Environment environment = open(folder, true)) {
            long keys = environment.computeInTransaction(txn -> store(txn).count(txn));
            System.out.println("\nopened without an error, with " + keys + " of " + KEYS + " keys");
            return keys != KEYS;
        } catch (ExodusException e) {
            System.out.println("\nunreadable: " + e);
            return true;
        }
    }

    /** Small log files give 20 MB as many files as 2.5 GB have by default. */
    private static Environment open(Path folder, boolean compact) {
        var config = new EnvironmentConfig().setLogFileSize(64).setEnvCompactOnOpen(compact);
        return Environments.newInstance(folder.toFile(), config);
    }

    private static Store store(Transaction txn) {
        return txn.getEnvironment().openStore("entries", StoreConfig.WITHOUT_DUPLICATES, txn);
    }

    private static void delete(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
    }
}
