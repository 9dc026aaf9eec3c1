package systems.kv;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import kit.Unchecked;
import kit.verdict.RequestOutcome;

/**
 * Remembers the removals whose outcome is unknown. A fault may hold such a request until its member has been added
 * again, and a correct server then removes that member once more.
 */
final class LateRemovals implements Reconfiguration {
    /** After a partition of a few seconds, TCP takes up to this long to send again. */
    static final Duration RETRANSMISSION = Duration.ofSeconds(4);

    private final Reconfiguration server;
    private final Duration arrivalTime;
    private final Set<Integer> open = new ConcurrentSkipListSet<>();

    LateRemovals(Reconfiguration server, Duration arrivalTime) {
        this.server = server;
        this.arrivalTime = arrivalTime;
    }

    @Override
    public void remove(int via, int node) throws Exception {
        try {
            server.remove(via, node);
        } catch (Exception e) {
            if (server.reusesIds() && RequestOutcome.of(e) != RequestOutcome.NOT_SENT) open.add(node);
            throw e;
        }
    }

    boolean areOpen() {
        return !open.isEmpty();
    }

    /** Lets the open removals arrive in a healed cluster, and restores the members that they have removed. */
    void settle(BooleanSupplier lacksVoters, IntConsumer restore) {
        if (open.isEmpty()) return;
        Unchecked.run(() -> Thread.sleep(arrivalTime));
        for (int node : List.copyOf(open)) if (lacksVoters.getAsBoolean()) restore.accept(node);
        open.clear();
    }

    @Override
    public Set<String> voters(int via) throws Exception {
        return server.voters(via);
    }

    @Override
    public boolean addsRunningMembers() {
        return server.addsRunningMembers();
    }

    @Override
    public void add(int via, int node) throws Exception {
        server.add(via, node);
    }
}
