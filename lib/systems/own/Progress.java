package systems.own;

import cluster.Wait.Seen;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import workload.Caller;
import workload.Generator;

/** Counts the work that the clients of each role get done. An empty queue or a held lock is an answer, but no work. */
public final class Progress {
    private static final int ENOUGH_TURNS = 10;

    private final Map<String, Integer> done = new ConcurrentHashMap<>();
    private final Map<String, String> lastFailure = new ConcurrentHashMap<>();
    private volatile boolean aborted;

    /** One turn of a client. It is done if it got work done; otherwise its words are the error, if there was one. */
    @FunctionalInterface
    public interface Turn<S> {
        Seen<Boolean> take(Caller<S> caller);
    }

    /** Returns a generator whose turns count for this role. */
    public <S> Generator<S> counting(String role, Turn<S> turn) {
        done.putIfAbsent(role, 0);
        return caller -> {
            try {
                Seen<Boolean> seen = turn.take(caller);
                if (seen.value().isPresent()) done.merge(role, 1, Integer::sum);
                else if (!seen.words().isEmpty()) lastFailure.put(role, "; last failure: " + seen.words());
            } catch (RuntimeException | Error e) {
                aborted = true; // the runner stops all clients and reports it, and the server is not to blame
                throw e;
            }
        };
    }

    /** A probe that is done once the clients of each role have got some more work done than they have now. */
    Callable<Seen<Boolean>> probe() {
        Map<String, Integer> before = new TreeMap<>(done);
        lastFailure.clear();
        return () -> before.keySet().stream()
                .filter(role -> !aborted && done.get(role) < before.get(role) + ENOUGH_TURNS)
                .map(role -> Seen.<Boolean>notYet(role + " get nothing done" + lastFailure.getOrDefault(role, "")))
                .findFirst()
                .orElse(Seen.done(true));
    }
}
