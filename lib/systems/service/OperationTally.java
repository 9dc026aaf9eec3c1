package systems.service;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import kit.Case;
import workload.ClientGroup;
import workload.OpHistory;
import workload.Workload;

/** Runs beside a user's workloads for a whole hunt, and notes the operations that were sent but never succeeded. */
final class OperationTally implements Workload {
    private final Set<String> succeeded = new HashSet<>();
    private final Map<String, String> lastErrors = new TreeMap<>();

    @Override
    public List<ClientGroup<?>> clients() {
        return List.of();
    }

    @Override
    public void check(Case c, OpHistory history) {
        for (var event : history.events()) {
            if (event.ok()) succeeded.add(event.op().operation());
            else lastErrors.put(event.op().operation(), event.error());
        }
    }

    void requireSuccesses(Case c) {
        if (succeeded.isEmpty() && lastErrors.isEmpty()) c.untested("the workloads sent no operation");
        lastErrors.forEach((operation, error) -> {
            if (!succeeded.contains(operation)) c.untested(operation + " never succeeded: " + error);
        });
    }
}
