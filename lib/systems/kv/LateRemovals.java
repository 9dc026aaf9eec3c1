package systems.kv;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import driver.NotTaken;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntConsumer;
import kit.Unchecked;
import kit.verdict.RequestOutcome;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Remembers the removals whose outcome is unknown. A fault may hold such a request until its member has been added
 * again, and a correct server then removes that member once more.
 */
final class LateRemovals implements Reconfiguration {
    /** After a partition of a few seconds, TCP takes up to this long to send again. */
    static final Duration RETRANSMISSION = Duration.ofSeconds(4);

    private final Reconfiguration server;
    private final Duration leastWait;
    private final Map<Integer, Stopwatch> open = new ConcurrentSkipListMap<>();

    LateRemovals(Reconfiguration server, Duration leastWait) {
        this.server = server;
        this.leastWait = leastWait;
    }

    @Override
    public void remove(int via, int node) throws Exception {
        var sent = Stopwatch.createStarted();
        try {
            server.remove(via, node);
        } catch (Exception e) {
            if (server.reusesIds() && mayStillArrive(e)) open.putIfAbsent(node, sent);
            throw e;
        }
    }

    static boolean mayStillArrive(Exception failure) {
        return RequestOutcome.of(failure) != RequestOutcome.NOT_SENT
                && ExceptionUtils.indexOfType(failure, NotTaken.class) < 0;
    }

    boolean areOpen() {
        return !open.isEmpty();
    }

    boolean isOpen(int node) {
        return open.containsKey(node);
    }

    /**
     * Lets the open removals arrive in a healed cluster, and then passes their nodes to the action. TCP doubles its
     * timeout, so a request may need as long again as it has been held.
     */
    void settle(IntConsumer action) {
        if (open.isEmpty()) return;
        Duration held =
                Collections.max(open.values().stream().map(Stopwatch::elapsed).toList());
        Unchecked.run(() -> Thread.sleep(Comparators.max(leastWait, held)));
        List.copyOf(open.keySet()).forEach(action::accept);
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
