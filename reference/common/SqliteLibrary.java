package common;

import java.nio.file.Files;
import java.nio.file.Path;
import org.sqlite.SQLiteJDBCLoader;

/** Loads the driver's native library and leaves no copy of it behind, also when this process is killed later. */
public final class SqliteLibrary {
    /** Read once: a failed attempt, as on a full disk, leaves the property pointing at the disk. */
    private static final String GIVEN = System.getProperty("org.sqlite.tmpdir");

    private static boolean loaded;

    private SqliteLibrary() {}

    /**
     * Does nothing but at the first call.
     *
     * @param disk where it is unpacked for the moment, unless the JVM was told a folder: a disk for data may be
     *     mounted noexec
     */
    public static synchronized void load(Path disk) {
        if (loaded) return;
        try {
            var dir = Files.createDirectories(
                    GIVEN == null
                            ? disk
                            : Path.of(GIVEN, "of-" + ProcessHandle.current().pid()));
            System.setProperty("org.sqlite.tmpdir", dir.toString());
            SQLiteJDBCLoader.initialize();
            try (var copies = Files.newDirectoryStream(dir, "sqlite-*")) {
                for (var copy : copies) Files.deleteIfExists(copy);
            }
            if (GIVEN != null) Files.delete(dir);
        } catch (Exception e) {
            throw new IllegalStateException("sqlite cannot be loaded: " + e, e);
        }
        loaded = true;
    }
}
