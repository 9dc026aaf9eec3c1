package systems.engine;

import com.google.common.collect.ImmutableMap;
import driver.EmbeddedServer;
import driver.Place;
import hunt.states.StateTarget;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kit.Case;
import kit.DriverCopy;
import kit.HuntOptions;
import kit.Skipped;
import systems.engine.states.Library;
import systems.own.OwnServer;
import systems.own.SystemWithDrivers;

/** Storage libraries: the bundled ones, or any other by its driver. */
public final class ThisSystem extends SystemWithDrivers<EmbeddedServer> {
    private static final String DEFAULT_DRIVER = "Sqlite";
    private static final ImmutableMap<String, String> BUNDLED = ImmutableMap.of(
            "sqlite", DEFAULT_DRIVER,
            "h2", "H2",
            "rocksdb", "RocksDb",
            "derby", "Derby",
            "hsqldb", "HsqlDb",
            "duckdb", "DuckDb",
            "lucene", "Lucene",
            "mapdb", "MapDb",
            "xodus", "Xodus");

    public ThisSystem() {
        super("storage engine", 801, 849, EmbeddedServer.class);
        bundledDrivers = BUNDLED;
        targets = List.copyOf(BUNDLED.keySet());
        defaultTarget = DEFAULT_DRIVER;
        versionedTargets = BUNDLED.keySet();
        flags = HuntOptions.flagsAnd(Set.of("--time-scale"));
    }

    @Override
    public boolean huntsCrashStates() {
        return true;
    }

    static OwnServer<EmbeddedServer> load(Case c) {
        if (c.options().on().isPresent() || !c.options().at().isEmpty())
            throw new Skipped("a storage library runs in a local process, which the case starts");
        Path file = c.options().driver().orElseGet(() -> DriverCopy.bundled(DEFAULT_DRIVER));
        return c.settingUp(() -> OwnServer.of(c, file, EmbeddedServer.class));
    }

    static StateTarget<?> crashStates(Case c, Place firstStore, StateTarget.Setup setup) {
        return new Library(new EngineDriver(c, load(c)), firstStore, setup);
    }
}
