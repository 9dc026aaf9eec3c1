package systems.own;

import driver.SessionServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kit.Case;
import kit.DriverCopy;
import kit.HuntOptions;
import kit.Options;
import kit.Repository;
import kit.SeededDefect;

/** A kind of server that is judged through driver files alone: its default target is a file of {@code drivers/}. */
public abstract class DrivenSystem<T extends SessionServer> extends SystemWithDrivers<T> {
    private Map<String, String> libraries;

    protected DrivenSystem(String kind, int firstNumber, int lastNumber, Class<T> driverType) {
        super(kind, firstNumber, lastNumber, driverType);
        flags = HuntOptions.flagsAnd(
                Set.of("--nodes", "--time-scale", "--toxiproxy-bin", "--runs", "--schedule", "--shrink-minutes"));
    }

    /** Sets the default driver. The map has, for each target, the library whose version it chooses. */
    protected final void useDriver(String driver, Map<String, String> librariesByTarget) {
        libraries = new TreeMap<>(librariesByTarget);
        defaultTarget = driver;
        targets = Stream.concat(Stream.of(driver), libraries.keySet().stream()).toList();
        versionedTargets = libraries.keySet();
    }

    /** The defects that {@code --defect} can plant, in any driver of this kind. */
    protected abstract List<Planted> planted();

    /** Loads the file of {@code --driver}, or else the usual one in this version. */
    OwnServer<T> load(Case c, Optional<String> version) {
        Path file = c.options().driver().orElseGet(() -> DriverCopy.bundled(defaultTarget));
        return OwnServer.inRelease(c, this, file, driverType, version);
    }

    @Override
    public Optional<DriverCopy> driverOf(String target, String release) {
        return Optional.ofNullable(libraries.get(target))
                .map(library -> DriverCopy.ofLibrary(defaultTarget, library + ":" + release));
    }

    @Override
    public String target(Options options) {
        return options.driver().flatMap(_ -> options.targetGiven()).orElse(defaultTarget);
    }

    @Override
    public List<SeededDefect> defects(Repository repository) {
        return planted().stream()
                .map(d -> new SeededDefect(name(), d.name(), d.clauses(), d.text()))
                .toList();
    }
}
