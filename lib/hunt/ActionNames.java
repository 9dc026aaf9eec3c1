package hunt;

import fault.kinds.FaultKinds;
import java.util.Optional;
import java.util.Set;
import search.ScheduleStep;

/**
 * Checks the names that users give their own actions. They become steps of a schedule. The steps of a simulation have
 * a dot in their names, so that they take none away.
 */
public final class ActionNames {
    public static final String REPLACE_MEMBER = "replace-member";
    public static final String RESIZE_CLUSTER = "resize-cluster";
    public static final String ABANDON_REMOVAL = "abandon-removal";

    private static final Set<String> RESERVED =
            Set.of("wait", "await", "idle", "silence", "recover", "optional", "round", "settings", "standard");

    private ActionNames() {}

    /** The reason for which an action cannot have this name. */
    public static Optional<String> problem(String name) {
        if (!name.matches("[a-z][a-z0-9_-]*"))
            return Optional.of("'" + name + "' must be one word in lower case, such as take-snapshot");
        if (RESERVED.contains(name) || FaultKinds.find(name).isPresent() || FaultKinds.isUndo(ScheduleStep.of(name)))
            return Optional.of("'" + name + "' is a built-in step; choose another name");
        return Optional.empty();
    }

    public static boolean changesMembers(String name) {
        return name.equals(REPLACE_MEMBER) || name.equals(RESIZE_CLUSTER) || name.equals(ABANDON_REMOVAL);
    }
}
