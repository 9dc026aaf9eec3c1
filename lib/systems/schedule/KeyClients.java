package systems.schedule;

import history.linear.Answer;
import history.linear.History;
import history.linear.Outcome;
import history.linear.Recorder;
import http.NoAnswer;
import http.Reply;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import kit.Case;
import systems.quorum.SteadyLoad;

/**
 * Clients that write, read and delete the same few keys all the time, whatever happens to the servers. Each request
 * is sent once, and recorded. After some operations, or some whose outcome is open, all move on to another key, so that
 * each can be judged.
 */
public abstract class KeyClients extends SteadyLoad implements AutoCloseable {
    /** Longer than a server is paused, so that it answers what it was asked before. */
    protected static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final int OPERATIONS_PER_KEY = 150;
    private static final int OPEN_PER_KEY = 8;
    private static final int BACK_OFF = 8;
    private final Recorder recorder;
    private final long paceNanos;
    private final List<Turn> turns = new ArrayList<>();
    private final List<String> keys = new ArrayList<>();

    /** A key in use, with what has happened on it. */
    private static final class Turn {
        final String key;
        int operations;
        int open;

        Turn(String key) {
            this.key = key;
        }
    }

    /** @param word what was read, {@code null} for nothing, or why it is not known */
    public record Seen(Outcome outcome, String word) {}

    protected KeyClients(Case c, String history, Duration pace) {
        recorder = new Recorder(c.workspace().file(history));
        paceNanos = pace.toNanos();
    }

    /** Begins at once, with so many clients on so many keys. */
    protected final void begin(Case c, int clients, int keysAtOnce) {
        for (int i = 0; i < keysAtOnce; i++) turns.add(nextTurn());
        for (int i = 1; i <= clients; i++) {
            int number = i;
            Recorder.Client client = recorder.client("c" + i);
            SplittableRandom random = c.random().split();
            begin("key-client-" + i, () -> run(client, number, random));
        }
    }

    /** The name of the next key. @param number from 1 */
    protected abstract String key(int number);

    /** One operation of a client. @param number of the client, from 1 */
    protected abstract Seen one(Recorder.Client client, int number, String key, SplittableRandom random);

    private void run(Recorder.Client client, int number, SplittableRandom random) {
        try {
            while (!stopped) {
                Turn turn = turn(random.nextInt(turns.size()));
                Outcome outcome = one(client, number, turn.key, random).outcome;
                if (outcome == Outcome.OK) countAck();
                if (outcome == Outcome.UNKNOWN) leftOpen(turn);
                LockSupport.parkNanos((outcome == Outcome.OK ? 1 : BACK_OFF) * paceNanos);
            }
        } catch (UncheckedIOException e) {
            if (!stopped) throw e; // what is answered after the end is in no history any more
        }
    }

    private synchronized Turn turn(int place) {
        Turn turn = turns.get(place);
        if (turn.operations++ >= OPERATIONS_PER_KEY || turn.open >= OPEN_PER_KEY) turns.set(place, nextTurn());
        return turns.get(place);
    }

    private Turn nextTurn() {
        keys.add(key(keys.size() + 1));
        return new Turn(keys.getLast());
    }

    private synchronized void leftOpen(Turn turn) {
        turn.open++;
    }

    /** @param meaning of the reply; null for one that leaves open what happened */
    protected static Seen asked(Recorder.Call call, Supplier<Reply> request, Function<Reply, Answer> meaning) {
        try {
            Reply reply = request.get();
            Answer answer = meaning.apply(reply);
            if (answer == null) call.unknown();
            else call.ok(answer);
            if (answer == null) return new Seen(Outcome.UNKNOWN, "status " + reply.status());
            return new Seen(Outcome.OK, String.valueOf(answer.value()));
        } catch (NoAnswer e) {
            boolean sent = !(e.getCause() instanceof ConnectException);
            if (sent) call.unknown();
            else call.neverSent();
            return new Seen(sent ? Outcome.UNKNOWN : Outcome.REJECTED, "no answer");
        }
    }

    /** Operations whose outcome is known, so far. */
    public int answered() {
        return acked();
    }

    /** Keys that were in use so far. */
    protected List<String> keys() {
        return keys;
    }

    protected Recorder.Client anotherClient(String name) {
        return recorder.client(name);
    }

    protected History history() {
        return recorder.history();
    }

    /** Ends them; returns when no operation is under way. */
    public void stop() {
        end(PATIENCE.multipliedBy(2));
    }

    @Override
    public void close() {
        stop();
        recorder.close();
    }
}
