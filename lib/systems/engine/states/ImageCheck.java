package systems.engine.states;

import com.google.common.collect.Sets;
import crash.state.Violation;
import crash.state.Worker.Depth;
import disk.Image;
import driver.EmbeddedServer.Guarantee;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import systems.engine.WriteMix;
import systems.engine.model.Clause;
import systems.engine.model.ExpectedState.Change;
import systems.engine.model.FullRead;
import systems.engine.model.SerialHistory;
import systems.engine.states.Promises.Promise;

/** Opens one image, and checks it against the promises of all its states. */
final class ImageCheck {
    private static final int LOOKED_UP_KEYS = 8;
    private static final int WRITTEN_KEYS = 8;
    private static final int WRITTEN_BYTES = 1500;

    /** Each violation, with the index of the first promise that it breaks. */
    final Map<Violation, Integer> violations = new LinkedHashMap<>();

    final Set<Clause> tested = EnumSet.noneOf(Clause.class);

    private final Host host;
    private final Store store;
    private final List<Promise> promises;
    private final Depth depth;
    private final Set<List<String>> anomalies = new HashSet<>();
    private boolean hasOnlySignals;

    ImageCheck(Host host, Store store, List<Promise> promises, Depth depth) {
        this.host = host;
        this.store = store;
        this.promises = promises;
        this.depth = depth;
    }

    ImageCheck run(Image image, Location location, HangDetector.Limit limit) {
        synchronized (location) {
            try {
                Session session = host.newSession(store, location, limit);
                host.load(image, location);
                List<Violation> ending = session.violationsOf(() -> recover(session));
                if (violations.isEmpty()) add(ending, 0);
                if (!tested.contains(Clause.OPENS) && host.isRunning() && !session.isOpen()) openAgain(session);
                hasOnlySignals = violations.isEmpty();
                List<Violation> signals = host.takeSignals();
                if (ending.isEmpty()) add(signals, 0);
                // an SDK reports only the first failure of an assertion in each process
                if (!signals.stream().allMatch(host.library::isAlwaysKnown)) host.close();
                if (!ending.isEmpty() && host.isRunning()) cleanHost(location);
                return this;
            } finally {
                location.clear();
            }
        }
    }

    boolean passed() {
        return violations.isEmpty();
    }

    /** Whether it passed, apart from what the library reports of itself. */
    boolean hasOnlySignals() {
        return hasOnlySignals;
    }

    private void recover(Session session) throws IOException {
        Map<Integer, String> contents = session.open();
        tested.add(Clause.OPENS);
        checkPromises(session, contents);
        if (violations.isEmpty() && session.verify()) tested.add(Clause.INTEGRITY);
        if (violations.isEmpty() && depth == Depth.WRITE) {
            SerialHistory recovered = promises.getFirst().history().recovered(contents);
            tested.addAll(recovered.check(lookUpSome(session, contents), FullRead.WHILE_OPEN));
            writeAndReopen(session, recovered);
        }
        session.close();
    }

    /** A failed opening may have changed the files. The next one may fail, too, but must not yield wrong data. */
    private void openAgain(Session session) {
        session.openingFailed();
        var _ = session.violationsOf(() -> checkPromises(session, session.open()));
    }

    private void checkPromises(Session session, Map<Integer, String> contents) {
        Set<Promise> seen = Sets.newIdentityHashSet();
        for (int i = 0; i < promises.size(); i++) {
            Promise promise = promises.get(i);
            if (seen.add(promise)) add(session.violationsOf(() -> tested.addAll(promise.check(contents))), i);
        }
    }

    /** Returns the contents with some keys read again, since a get may use an index or filter that a scan does not. */
    private static Map<Integer, String> lookUpSome(Session session, Map<Integer, String> contents) throws IOException {
        List<Integer> keys = contents.keySet().stream().sorted().toList();
        Map<Integer, String> values = new HashMap<>(contents);
        for (int i = 0; i < keys.size(); i += Math.ceilDiv(keys.size(), LOOKED_UP_KEYS))
            values.put(keys.get(i), session.get(keys.get(i)));
        return values;
    }

    private void add(List<Violation> found, int index) {
        for (Violation violation : found)
            if (anomalies.add(List.of(
                    violation.check(), violation.counterexample().symptom().anomaly())))
                violations.put(violation, index);
    }

    private void writeAndReopen(Session session, SerialHistory recovered) throws IOException {
        int count = recovered.claims().contains(Guarantee.ATOMIC_BATCHES) ? WRITTEN_KEYS : 1;
        int size = Math.min(
                WRITTEN_BYTES, WriteMix.draw(store.choices, recovered.claims()).maxPadding());
        List<Change> changes = IntStream.range(0, count)
                .mapToObj(key -> new Change(key, OptionalInt.of(size)))
                .toList();
        SerialHistory.Batch batch = recovered.prepare(changes, true);
        SerialHistory.Outcome outcome = session.write(batch);
        SerialHistory written = recovered.with(batch, outcome);
        if (outcome == SerialHistory.Outcome.REJECTED) {
            SerialHistory.Batch smallest = written.prepare(List.of(new Change(0, OptionalInt.of(1))), true);
            session.requireWrite(smallest);
            written = written.with(smallest, SerialHistory.Outcome.ACKNOWLEDGED);
        }
        session.close();
        tested.addAll(written.check(session.open(), FullRead.AFTER_CLOSE));
        session.verify();
    }

    /** A host that will see this path again stays only if it can still create an empty store there. */
    private void cleanHost(Location location) {
        host.abandonStore();
        if (!location.isPinned() || !host.isRunning()) return;
        location.clear();
        Session session = host.newSession(store, location, HangDetector.Limit.SHORT);
        location.fill(store.initialImage);
        List<Violation> remains = session.violationsOf(() -> {
            SerialHistory.empty(Set.of()).check(session.open(), FullRead.WHILE_OPEN);
            session.close();
        });
        if (!remains.isEmpty()) host.close();
    }
}
