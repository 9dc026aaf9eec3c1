package systems.engine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import workload.Caller;

/**
 * The time for which clients may use a store: from its baseline until a crash, an error or a close. Its connections
 * are made before the baseline, so that none can reach a later process whose store is not checked yet.
 */
final class Opening implements AutoCloseable {
    private final List<Connection> connections = new ArrayList<>();
    private final Set<Caller<Connection>> callers = new HashSet<>();
    private int connectionsTaken;
    private int turns;
    private boolean ended;
    private boolean failed;
    private IOException disconnection;

    synchronized void add(Connection connection) {
        connections.add(connection);
    }

    /** Each caller takes one. */
    synchronized Connection takeConnection() {
        return connections.get(connectionsTaken++);
    }

    /** Begins a turn, unless the opening has ended. A caller drops the connection of an earlier opening. */
    synchronized boolean enter(Caller<Connection> caller) {
        if (ended) return false;
        if (callers.add(caller)) caller.disconnect();
        turns++;
        return true;
    }

    synchronized void leave() {
        turns--;
        if (ended) notifyAll();
    }

    synchronized void disconnected(IOException cause) {
        disconnection = cause;
        ended = true;
    }

    /** After an error or a wrong answer, the store stays as it is. */
    synchronized void fail() {
        failed = true;
        ended = true;
    }

    synchronized Optional<IOException> disconnection() {
        return Optional.ofNullable(disconnection);
    }

    synchronized boolean hasEnded() {
        return ended;
    }

    /** Waits for the last turns. Returns whether none has failed, and throws if one has lost its connection. */
    synchronized boolean end() throws IOException, InterruptedException {
        ended = true;
        while (turns > 0) wait();
        if (disconnection != null && !failed) throw disconnection;
        return !failed;
    }

    @Override
    public synchronized void close() {
        ended = true;
        connections.forEach(Connection::close);
    }
}
