package systems.engine;

import cluster.Node;
import com.google.common.base.Suppliers;
import driver.NotTaken;
import driver.Place;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;
import kit.Patience;
import kit.Unchecked;
import systems.engine.Connection.Features;
import systems.engine.Connection.RequestFailed;

/** The hosting process across its restarts. The control connection lasts exactly as long as one process does. */
public final class EngineProcess implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(2);
    private static final Duration RETRY = Duration.ofMillis(20);
    private static final int ATTEMPTS_PER_PAUSE = 5;

    final Node node;
    final Place place;
    final Duration timeout;
    private final Map<String, String> settings;
    private final Function<String, ReplyWait> waits;
    private volatile Connection control;
    private volatile Features features;
    private long incarnation;
    private boolean open;

    /** A request on the control connection. */
    @FunctionalInterface
    public interface Request {
        void send(Connection connection) throws IOException, NotTaken;
    }

    EngineProcess(Node node, Place place, Map<String, String> settings, Duration timeout) {
        this(node, place, settings, timeout, operation -> ReplyWait.limitedTo(timeout, operation));
    }

    /** The function gives the wait for each request, by the name of its operation. */
    public EngineProcess(
            Node node, Place place, Map<String, String> settings, Duration timeout, Function<String, ReplyWait> waits) {
        this.waits = waits;
        this.node = node;
        this.place = place;
        this.settings = settings;
        this.timeout = timeout;
    }

    /** Waits until a process listens. The time does not count for which a fault keeps it down. */
    public void awaitConnection() {
        var patience = Patience.of(timeout);
        int refusals = 0;
        while (control == null && !tryToConnect()) {
            node.requireAlive();
            if (!node.isAlive()) {
                patience = Patience.of(timeout);
                refusals = 0;
            }
            if (patience.isOver())
                throw node.late(node + " did not listen on " + node.address() + " within " + timeout.toSeconds() + " s")
                        .asTimeout();
            // frequent attempts would take a starting process's CPU time
            patience.pause(POLL.multipliedBy(1L + refusals++ / ATTEMPTS_PER_PAUSE));
        }
    }

    private boolean tryToConnect() {
        incarnation = node.incarnation();
        control = Unchecked.orElse(null, this::connect);
        if (node.incarnation() != incarnation) close();
        return control != null;
    }

    /** It reaches the process of the control connection if a request on that one succeeds afterwards. */
    Connection connect() throws IOException {
        return new Connection(node.address(), timeout, waits);
    }

    /** Waits for the end of the process after a connection broke. One that lives on has dropped a request. */
    public void awaitExit(IOException cause) {
        close();
        for (var patience = Patience.of(timeout); node.isAlive() && node.incarnation() == incarnation; ) {
            if (patience.isOver())
                throw new RequestFailed("request", cause.getMessage() + ", and the process lives on");
            patience.pause(POLL);
        }
    }

    public boolean isOpen() {
        return open;
    }

    public Features features() {
        return features;
    }

    void openStore() throws IOException {
        openStore(place, settings);
    }

    /** Opens another store than that for which the process was started. */
    public void openStore(Place store, Map<String, String> storeSettings) throws IOException {
        require("open", connection -> features = connection.open(store, storeSettings));
        open = true;
    }

    public void closeStore() throws IOException {
        require("close", Connection::closeStore);
        open = false;
    }

    void writeSynced(String key, String value) throws IOException {
        require("write", connection -> connection.write(Collections.singletonMap(key, value), true));
    }

    public String get(String key) throws IOException {
        var value = new AtomicReference<String>();
        require("get", connection -> value.set(connection.get(key)));
        return value.get();
    }

    /** Retries a rejected request, since the library may be busy with work of its own. */
    public void require(String operation, Request request) throws IOException {
        var patience = Suppliers.memoize(() -> Patience.of(timeout)); // most requests do not need it
        require(operation, request, () -> patience.get().isOver());
    }

    /** The condition is asked after each rejection. */
    public void require(String operation, Request request, BooleanSupplier givesUp) throws IOException {
        Optional<String> rejection = send(request, _ -> givesUp.getAsBoolean());
        if (rejection.isPresent()) throw new RequestFailed(operation, rejection.get());
    }

    /** Returns the library's reason if it rejects the request so many times. */
    public Optional<String> attempt(int times, Request request) throws IOException {
        return send(request, rejections -> rejections == times);
    }

    private Optional<String> send(Request request, IntPredicate givesUp) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                request.send(control);
                return Optional.empty();
            } catch (NotTaken e) {
                if (givesUp.test(attempt)) return Optional.of(e.getMessage());
                Unchecked.run(() -> Thread.sleep(RETRY));
            }
        }
    }

    /** Forgets the process. */
    @Override
    public void close() {
        if (control != null) control.close();
        control = null;
        open = false;
    }
}
