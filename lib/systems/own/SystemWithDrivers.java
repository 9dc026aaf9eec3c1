package systems.own;

import driver.Server;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import kit.DriverCopy;
import kit.Repository;
import kit.TestedSystem;

/** A kind of server that takes {@code --driver}. */
public abstract class SystemWithDrivers<T extends Server> extends TestedSystem {
    /** What a driver implements. */
    protected final Class<T> driverType;
    /** The files of {@code drivers/} without their suffix, by the name that {@code --target} takes. */
    protected Map<String, String> bundledDrivers = Map.of();

    protected SystemWithDrivers(String kind, int firstNumber, int lastNumber, Class<T> driverType) {
        super(kind, firstNumber, lastNumber);
        this.driverType = driverType;
    }

    @Override
    public Optional<Class<?>> driverKind() {
        return Optional.of(driverType);
    }

    @Override
    public void tryDriver(Path driver, Repository repository) {
        OwnServer.of(driver, driverType, repository);
    }

    @Override
    public Optional<Path> driverOf(String target) {
        return Optional.ofNullable(bundledDrivers.get(target)).map(DriverCopy::bundled);
    }
}
