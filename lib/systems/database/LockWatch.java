package systems.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Consumer;
import kit.Unchecked;

/** Asks a server which transactions wait for another one's lock. One that does not tell, or not to everybody, is given a second for each step. */
final class LockWatch implements AutoCloseable {
    private static final long PATIENCE_NANOS = Duration.ofSeconds(1).toNanos();
    /** InnoDB answers from a copy, which it only renews when nobody asked for 100 ms. */
    private static final long PERIOD_NANOS = Duration.ofMillis(120).toNanos();

    private final Connection connection;
    private final Dialect dialect;
    private final Consumer<String> notes;
    private boolean tells = true;
    private long askedNanos = System.nanoTime() - PERIOD_NANOS;

    /** @param notes is told when the server does not tell */
    LockWatch(Address address, Consumer<String> notes) {
        connection = Unchecked.orThrow(address::connect, e -> Refusal.of(address, (SQLException) e));
        dialect = address.dialect();
        this.notes = notes;
    }

    /** @param sinceNanos when its step began */
    synchronized boolean holdUp(Session session, long sinceNanos) {
        if (!tells) return System.nanoTime() - sinceNanos > PATIENCE_NANOS;
        if (System.nanoTime() - askedNanos < PERIOD_NANOS) return false;
        askedNanos = System.nanoTime();
        try (var asked = connection.prepareStatement(dialect.waits)) {
            asked.setString(1, session.name());
            return asked.executeQuery().next();
        } catch (SQLException e) {
            tells = false;
            notes.accept("the server does not tell which sessions wait for locks (" + ("" + e.getMessage()).strip()
                    + "): a step that takes a second is taken for one that waits");
            return false;
        }
    }

    @Override
    public void close() {
        Unchecked.quietly(connection::close);
    }
}
