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
import kit.TestedSystem;

/** A kind of server that is judged through driver files alone: its default target is a file of {@code drivers/}. */
public abstract class DrivenSystem<T extends SessionServer> implements TestedSystem {
    private final Class<T> kind;
    private final String usualDriver;
    private final Map<String, String> libraries;

    /** The map has, for each name that {@code --target} takes, the library whose version it chooses. */
    protected DrivenSystem(Class<T> kind, String usualDriver, Map<String, String> libraries) {
        this.kind = kind;
        this.usualDriver = usualDriver;
        this.libraries = new TreeMap<>(libraries);
    }

    /** The defects that {@code --defect} can plant, in any driver of this kind. */
    protected abstract List<Planted> planted();

    /** Loads the file of {@code --driver}, or else the usual one in this version. */
    OwnServer<T> load(Case c, Optional<String> version) {
        Path file = c.options().driver().orElseGet(() -> BundledDriver.original(usualDriver));
        return OwnServer.inRelease(c, this, file, kind, version);
    }

    @Override
    public Optional<DriverCopy> driverOf(String target, String release) {
        return Optional.ofNullable(libraries.get(target))
                .map(library -> BundledDriver.ofLibrary(usualDriver, library + ":" + release)
                        .copy());
    }

    @Override
    public List<String> targets(Repository repository) {
        return Stream.concat(Stream.of(usualDriver), libraries.keySet().stream())
                .toList();
    }

    @Override
    public String target(Options options) {
        return options.driver().flatMap(_ -> options.targetGiven()).orElse(usualDriver);
    }

    @Override
    public boolean hasVersions(String target) {
        return libraries.containsKey(target);
    }

    @Override
    public boolean takesBinary(Options options) {
        return options.driver().isPresent();
    }

    @Override
    public Set<String> flags() {
        return HuntOptions.flagsAnd(
                Set.of("--nodes", "--time-scale", "--toxiproxy-bin", "--runs", "--schedule", "--shrink-minutes"));
    }

    @Override
    public Optional<Class<?>> driverKind() {
        return Optional.of(kind);
    }

    @Override
    public void tryDriver(Path driver, Repository repository) {
        OwnServer.of(driver, kind, repository);
    }

    @Override
    public List<SeededDefect> defects(Repository repository) {
        return planted().stream()
                .map(d -> new SeededDefect(name(), d.name(), d.clauses(), d.text()))
                .toList();
    }
}
