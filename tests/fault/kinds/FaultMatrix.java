package fault.kinds;

import java.util.Map;
import java.util.Set;

/**
 * Which kind of server can have which fault, for the table of docs/reference/faults.md and for the tests that verify
 * it.
 */
public final class FaultMatrix {
    /** The steps that are not available, by the name of the system. */
    private static final Map<String, Set<String>> MISSING =
            Map.of("s3", Set.of("cut-between", "cut-one-way"), "sql", Set.of("upgrade"));

    private FaultMatrix() {}

    public static boolean offers(String system, FaultKind kind) {
        return !MISSING.getOrDefault(system, Set.of()).contains(kind.name());
    }
}
