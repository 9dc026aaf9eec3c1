package systems.own;

import java.util.List;
import java.util.function.ObjLongConsumer;
import workload.ClientGroup;
import workload.Connector;
import workload.LoadShape;

/**
 * The setting in which a workload of queues or locks runs, in a hunt or in a fixed case.
 *
 * @param gapMs the mean time between two turns of a client under a light load
 * @param checked takes the counts of a hunt's summary
 */
public record SessionLoad<S>(
        Connector<S> connector,
        List<Integer> nodes,
        Progress progress,
        LoadShape shape,
        int gapMs,
        ObjLongConsumer<String> checked) {
    static final int USUAL_GAP_MS = 25;

    /** Clients whose progress is awaited. Each moves to the next node after a failure. */
    public ClientGroup<S> writers(String role, Progress.Turn<S> turn) {
        return ClientGroup.writers(role, connector, nodes, progress.counting(role, turn))
                .restingMs(gapMs)
                .roaming();
    }

    /** As {@link #writers}, for clients that some load shapes let fall behind. */
    public ClientGroup<S> consumers(String role, Progress.Turn<S> turn) {
        return ClientGroup.consumers(role, connector, nodes, progress.counting(role, turn))
                .restingMs(gapMs)
                .roaming();
    }
}
