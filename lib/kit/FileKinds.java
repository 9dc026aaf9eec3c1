package kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Tells a user's programs and databases by their names. */
public final class FileKinds {
    private static final Pattern CODE = Pattern.compile(
            "(?i).*\\.(py[cz]?|[cm]?[jt]sx?|rb|ru|pl|php|phar|lua|sh|bash"
                + "|[jw]ar|java|kts?|scala|groovy|clj|go|exs?|escript|dll|so|wasm|tcl|r|jl|dart|swift|hs|csproj)|Cargo\\.toml|(package|tsconfig)\\.json");
    private static final Pattern DATABASE = Pattern.compile(
            "(?i).*\\.([lmr]?db|sqlite3?|bolt|sst|vlog|aof|wal|journal|snap|snapshot)(-wal|-shm|-journal)?");

    private FileKinds() {}

    /** Whether it has code within so many levels. A folder without any is one for data. */
    public static boolean isCodeFolder(Path folder, int depth) {
        return depth > 0
                && Files.isDirectory(folder)
                && Leftovers.entries(folder).stream()
                        .anyMatch(file -> Files.isDirectory(file)
                                ? isCodeFolder(file, depth - 1)
                                : CODE.matcher(file.getFileName().toString()).matches());
    }

    /** Some file systems mark every file as executable, so that counts only without an extension. */
    public static boolean isCode(Path file) {
        String name = file.getFileName().toString();
        return CODE.matcher(name).matches() || (!name.contains(".") && Files.isExecutable(file));
    }

    public static boolean isDatabase(Path file) {
        return DATABASE.matcher(String.valueOf(file.getFileName())).matches();
    }
}
