package systems.own;

import driver.CoordinationServer;
import driver.Place;
import driver.Told;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Locks in the memory of the driver, beside a node that does nothing. */
public class MemoryLocks implements CoordinationServer {
    private final Map<String, Client> holders = new ConcurrentHashMap<>();
    private final AtomicLong tokens = new AtomicLong();

    @Override
    public int nodes() {
        return 1;
    }

    @Override
    public List<String> command(Place node, List<Integer> members) {
        return List.of("sleep", "600");
    }

    @Override
    public Told tell(Place node) {
        return Told.noLeader();
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.FENCING_TOKENS);
    }

    @Override
    public Client connect(Place node, Duration lease) {
        return new Client() {
            @Override
            public OptionalLong tryLock(String lock) {
                boolean granted = holders.putIfAbsent(lock, this) == null;
                return granted ? OptionalLong.of(tokens.incrementAndGet()) : OptionalLong.empty();
            }

            @Override
            public boolean release(String name) {
                return holders.remove(name, this);
            }

            @Override
            public void close() {
                holders.keySet().forEach(this::release);
            }
        };
    }
}
