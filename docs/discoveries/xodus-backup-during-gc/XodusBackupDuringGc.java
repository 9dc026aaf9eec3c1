//JAVA 25+
//DEPS org.jetbrains.xodus:xodus-environment:2.0.1
//DEPS org.jetbrains.xodus:xodus-openAPI:2.0.1
//DEPS org.jetbrains.xodus:xodus-utils:2.0.1

import static jetbrains.exodus.bindings.StringBinding.stringToEntry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import jetbrains.exodus.ExodusException;
import jetbrains.exodus.env.Environment;
import jetbrains.exodus.env.Environments;
import jetbrains.exodus.env.Store;
import jetbrains.exodus.env.StoreConfig;
import jetbrains.exodus.env.Transaction;

/** Begins a slow backup just as a GC cycle begins, with default settings. Exits with 1 if the backup lacks keys. */
public class XodusBackupDuringGc {
    private static final int KEYS = 50;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(2); // 1 is for the bug
        });
        Path folder = Files.createTempDirectory("xodus");
        int inBackup;
        try (Environment environment =
                Environments.newInstance(folder.resolve("live").toFile())) {
            for (int i = 0; i < KEYS; i++) {
                put(environment, "key" + i, "value");
                overwriteMegabyte(environment);
            }
            Path target = Files.createDirectory(folder.resolve("backup"));
            backUp(environment, target);
            System.out.println("the backup ended without an error");
            try (Environment backup = Environments.newInstance(target.toFile())) {
                inBackup = readableKeys(backup);
            }
            System.out.println("readable keys: " + readableKeys(environment) + " live, " + inBackup + " in the backup");
        } finally {
            delete(folder);
        }
        System.exit(inBackup == KEYS ? 0 : 1);
    }

    /** Makes the calls of CompressBackupUtil. The hook only fixes the timing of the cleaner thread. */
    private static void backUp(Environment environment, Path target) throws Exception {
        var cycleBegun = new CompletableFuture<Boolean>();
        var mayClean = new CompletableFuture<Boolean>();
        environment.executeBeforeGc(() -> {
            cycleBegun.complete(true);
            mayClean.completeOnTimeout(true, 30, TimeUnit.SECONDS).join();
        });
        environment.gc();
        cycleBegun.get(1, TimeUnit.MINUTES);

        var strategy = environment.getBackupStrategy();
        strategy.beforeBackup();
        try {
            var files = strategy.getContents();
            for (int i = 0; i < 9; i++) overwriteMegabyte(environment); // the application fills the last listed file
            mayClean.complete(true);
            Thread.sleep(12_000); // the backup takes longer than the deletion delay of 5 s
            for (var file : files) {
                try (var content = file.getInputStream()) {
                    Files.write(target.resolve(file.getName()), content.readNBytes((int) file.getFileSize()));
                }
            }
        } finally {
            strategy.afterBackup();
        }
    }

    private static int readableKeys(Environment environment) {
        int readable = 0;
        ExodusException failure = null;
        for (int i = 0; i < KEYS; i++) {
            var key = stringToEntry("key" + i);
            try {
                if (environment.computeInReadonlyTransaction(txn -> store(txn).get(txn, key)) != null) readable++;
            } catch (ExodusException e) {
                failure = e;
            }
        }
        if (failure != null) System.out.println(failure);
        return readable;
    }

    private static void overwriteMegabyte(Environment environment) {
        put(environment, "hot", "x".repeat(1_000_000));
    }

    private static void put(Environment environment, String key, String value) {
        environment.executeInTransaction(txn -> store(txn).put(txn, stringToEntry(key), stringToEntry(value)));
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
