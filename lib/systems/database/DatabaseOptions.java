package systems.database;

import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** Options that only cases of databases have. */
public final class DatabaseOptions {
    @Option(
            names = "--setting",
            paramLabel = "NAME=VALUE",
            description = "a setting of the database that is started, such as synchronous_commit=off")
    Map<String, String> settings = new TreeMap<>();

    public Map<String, String> settings() {
        return settings;
    }
}
