package systems.coordination;

import driver.CoordinationServer;
import driver.CoordinationServer.Client;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import systems.own.Call;
import systems.own.Session;

/** One session of a coordination service. */
public final class Participant extends Session<Client> {
    private final Grants grants;
    private final Duration lease;
    private final Map<String, Call> taken = new HashMap<>();

    Participant(Coordination cluster, int node, CoordinationServer server, Duration lease, Grants grants) {
        super(cluster, node, Client.class, place -> server.connect(place, lease));
        this.grants = grants;
        this.lease = lease;
    }

    public Duration lease() {
        return lease;
    }

    /** Returns whether the lock was granted; the history keeps its token. */
    public boolean tryLock(String lock) {
        return lock(lock).isPresent();
    }

    OptionalLong lock(String lock) {
        OptionalLong token = ask(
                "lock " + lock,
                it -> it.tryLock(lock),
                got -> got.isPresent() ? "granted, token " + got.getAsLong() : "held by another");
        token.ifPresent(number -> {
            taken.put(lock, last());
            grants.token(lock, number, last());
        });
        return token;
    }

    public boolean tryAcquire(String semaphore, int permits) {
        boolean granted = ask("acquire 1 of " + permits + " " + semaphore, it -> it.tryAcquire(semaphore, permits));
        if (granted) taken.put(semaphore, last());
        return granted;
    }

    /** Returns whether the server says that this client had held the lock or permit until now. */
    public boolean release(String name) {
        Call grant = taken.remove(name);
        boolean held = ask("release " + name, it -> it.release(name), was -> was ? "was held" : "was not held");
        if (held && grant != null) grants.held(name, grant, last());
        return held;
    }

    /** A candidate that gets no answer does not lead. */
    public boolean leads(String election) {
        return attempt(() -> ask("leads " + election, it -> it.leads(election))).orElse(false);
    }

    public void join(String group) {
        tell("join " + group, it -> it.join(group, name()));
    }

    public Set<String> members(String group) {
        return ask("members of " + group, it -> it.members(group));
    }

    public Participant put(String key, String value) {
        tell("put " + key + " = " + value, it -> it.put(key, value));
        return this;
    }

    /** Returns a list that grows by each value that the watch reports. */
    public List<String> watch(String key) {
        List<String> reported = new CopyOnWriteArrayList<>();
        tell("watch " + key, it -> it.watch(key, reported::add));
        return reported;
    }

    public Future<?> arrive(String barrier, int parties) {
        return ask("arrive at " + barrier + " of " + parties, it -> it.arrive(barrier, parties), _ -> "waits");
    }

    long drawId(String generator) {
        long id = ask("next id", it -> it.nextId(generator));
        grants.id(id, last());
        return id;
    }
}
