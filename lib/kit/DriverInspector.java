package kit;

import java.io.IOException;
import java.nio.file.Path;

/** Inspects the class of a Java driver. It is a service, because the compiler belongs to a higher layer. */
public interface DriverInspector {
    /** Whether the driver implements this interface, directly or by inheritance. */
    boolean isSubtype(Path driver, Class<?> kind, Repository repository) throws IOException;
}
