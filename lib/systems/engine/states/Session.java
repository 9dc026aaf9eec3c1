package systems.engine.states;

import crash.state.Violation;
import driver.Place;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Counterexample;
import kit.Symptom;
import kit.UsageError;
import kit.verdict.Blame;
import org.apache.commons.lang3.function.FailableRunnable;
import systems.engine.Connection;
import systems.engine.EngineProcess;
import systems.engine.ReplyWait;
import systems.engine.model.KeyRange;
import systems.engine.model.SerialHistory;

/** The requests of one caller to one folder. */
final class Session {
    private static final KeyRange ALL_KEYS = new KeyRange(0, WriteStep.MAX_KEYS);
    /** The name of a library's node in live rounds, to which ledger rows may be tied. */
    static final String NODE = "n1";

    private static final String TIME_HINT = "\n  --time-scale gives a slow library more time";

    private final Library library;
    private final Host host;
    private final EngineProcess process;
    private final Store store;
    private final Place place;
    private boolean justOpened;
    private String remark = "";

    Session(Library library, Host host, EngineProcess process, Store store, Place place) {
        this.library = library;
        this.host = host;
        this.process = process;
        this.store = store;
        this.place = place;
    }

    /** Opens the store, and returns its contents. */
    Map<Integer, String> open() throws IOException {
        justOpened = true;
        process.openStore(place, store.openSettings);
        Map<Integer, String> values = new HashMap<>();
        if (process.features().has("scan")) process.require("scan", it -> values.putAll(it.scan(ALL_KEYS)));
        else for (int key = 0; key < store.usedKeys(); key++) values.put(key, get(key));
        return values;
    }

    boolean isOpen() {
        return process.isOpen();
    }

    /** The texts of further violations say so. */
    void openingFailed() {
        remark = "\n  in a further opening, after the first had failed";
    }

    String get(int key) throws IOException {
        return process.get(KeyRange.name(key));
    }

    List<String> tasks() {
        return process.features().maintenance();
    }

    /** Runs the library's own integrity check. Returns whether there is one. */
    boolean verify() throws IOException {
        if (!process.features().has("verify")) return false;
        process.require("verify", Connection::verify);
        return true;
    }

    SerialHistory.Outcome write(SerialHistory.Batch batch) throws IOException {
        batch.changes().keySet().forEach(store::useKey);
        Optional<String> rejection = process.attempt(1, it -> it.write(batch.byKeyName(), batch.sync()));
        justOpened &= rejection.isPresent();
        return rejection.isEmpty() ? SerialHistory.Outcome.ACKNOWLEDGED : SerialHistory.Outcome.REJECTED;
    }

    /** Repeats a rejected write for as long as a request may take. */
    void requireWrite(SerialHistory.Batch batch) throws IOException {
        ReplyWait wait = host.await("write");
        process.require("write", it -> it.write(batch.byKeyName(), batch.sync()), () -> isOver(wait));
        wait.answered();
        justOpened = false;
    }

    private static boolean isOver(ReplyWait wait) {
        try {
            wait.poll();
            return false;
        } catch (HangDetector.Hang e) {
            return true;
        }
    }

    /** Returns whether the library took the task. */
    boolean maintain(String task) throws IOException {
        if (!tasks().contains(task)) throw new UsageError("the driver has no task '" + task + "'; it has " + tasks());
        justOpened = false;
        return process.attempt(1, it -> it.maintain(task)).isEmpty();
    }

    void close() throws IOException {
        justOpened = false;
        process.closeStore();
    }

    /** Returns the violations that have ended the work. A host that hangs is ended, too. */
    List<Violation> violationsOf(FailableRunnable<IOException> work) {
        try {
            work.run();
            return List.of();
        } catch (systems.engine.model.Violation wrong) {
            return wrong.ofSameRead().stream()
                    .map(it -> violation(it.clause().check(), it.symptom(), it.getMessage()))
                    .toList();
        } catch (Connection.RequestFailed error) {
            return List.of(violation(error));
        } catch (HangDetector.Hang hang) {
            host.close();
            return List.of(violation(ReplyWait.CHECK, ReplyWait.NO_ANSWER, hang.getMessage() + TIME_HINT));
        } catch (IOException e) {
            return List.of(disconnected(e));
        }
    }

    private Violation disconnected(IOException cause) {
        try (host) {
            Counterexample exit = host.awaitExit(cause);
            return violation(Blame.CRASHED, exit.symptom(), exit.text());
        } catch (Connection.RequestFailed error) {
            return violation(error);
        }
    }

    private Violation violation(Connection.RequestFailed error) {
        error.followsOpening = justOpened;
        return violation(error.clauseIn(library.driver.c()).check(), error.symptom, error.getMessage());
    }

    private Violation violation(String check, Symptom symptom, String text) {
        String settings = "\n  settings: " + store.choices.chosen();
        return new Violation(check, symptom.onNode(NODE).shownBy(text + remark + settings));
    }
}
