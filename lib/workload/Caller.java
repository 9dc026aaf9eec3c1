package workload;

import driver.NotTaken;
import driver.Refused;
import history.linear.Outcome;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import kit.ClientThreads;
import kit.text.Causes;
import org.apache.commons.lang3.exception.ExceptionUtils;
import search.Dice;

/** A client, as its generator sees it. It connects when needed, and records each operation with its outcome. */
public final class Caller<C> {
    private final RunningGroup<C> group;
    private final Connector<C> connector;
    private final int number;
    private final String name;
    private final Dice dice;
    private int node;
    private C connection;
    /** The thread of the pending operation. */
    private Thread sender;

    private long callNanos;
    private boolean timedOut;
    private boolean failed;
    private boolean isInBacklog;

    Caller(RunningGroup<C> group, int number, Dice dice) {
        this.group = group;
        this.number = number;
        this.dice = dice;
        connector = group.spec.connector;
        name = group.clientName(number);
        node = group.nodeOf(number);
    }

    /** Its number in its group, from 1. */
    public int number() {
        return number;
    }

    public int node() {
        return node;
    }

    public Dice dice() {
        return dice;
    }

    /** Whether the next operation continues on the connection of the last one. */
    public synchronized boolean isConnected() {
        return connection != null;
    }

    /** Sends an operation, and waits for its outcome or its timeout. A failed request does not throw. */
    public <O extends Op<? super C, R>, R> Event<O, R> send(O op) {
        group.runner.requireOpen();
        Event<O, R> begun = group.runner.recorder.begin(name, node, op);
        Event<O, R> ended;
        boolean sent = false;
        startTimeout();
        try {
            C open = connected();
            sent = true;
            R result = op.send(open);
            ended = begun.ended(op.outcomeOf(result), result, "");
        } catch (Exception | Error e) {
            if (connector.isFatal(e)) throw ExceptionUtils.asRuntimeException(e);
            ended = failure(begun, e, sent);
        } finally {
            endTimeout();
        }
        group.runner.recorder.end(ended);
        group.ended(ended);
        return ended;
    }

    /** Its connection is closed afterwards, since so many idle ones could exhaust the server's limit. */
    boolean takeTurnInBacklog() throws Exception {
        isInBacklog = true;
        boolean served = takeTurn();
        disconnect();
        return served;
    }

    private C connected() throws Exception {
        synchronized (this) {
            if (connection != null) return connection;
        }
        C opened = isInBacklog ? connector.connectForBacklog(node) : connector.connect(node);
        synchronized (this) {
            connection = opened;
            if (timedOut) throw new TimeoutException();
        }
        return opened;
    }

    private synchronized <O, R> Event<O, R> failure(Event<O, R> begun, Throwable error, boolean sent) {
        ClientThreads.reportAssertion(error);
        failed = true;
        boolean refused = !timedOut && (error instanceof NotTaken || error instanceof Refused);
        if (!refused) disconnect();
        if (!timedOut) group.threw(error);
        String cause = timedOut
                ? "no answer within " + (System.nanoTime() - callNanos) / 1_000_000 + " ms"
                : Causes.told(error);
        return begun.ended(
                sent && !refused ? Outcome.UNKNOWN : Outcome.REJECTED, null, sent ? cause : "no connection: " + cause);
    }

    private synchronized void startTimeout() {
        sender = Thread.currentThread();
        callNanos = System.nanoTime();
        timedOut = false;
    }

    private synchronized void endTimeout() {
        sender = null;
        var _ = Thread.interrupted();
    }

    /** Ends a pending operation that is older than this. An interrupt also ends a virtual thread's socket calls. */
    synchronized void abortAfter(Duration limit) {
        if (sender == null || System.nanoTime() - callNanos < limit.toNanos()) return;
        timedOut = true;
        sender.interrupt();
        disconnect();
    }

    /** Lets time pass within a turn, as to keep a transaction open. Returns early once the clients stop. */
    public void hold(int millis) {
        group.runner.sleep(Duration.ofMillis(millis));
    }

    /** Closes its connection. The next operation opens a new one. */
    public synchronized void disconnect() {
        C closing = connection;
        connection = null;
        if (closing != null) group.runner.closeInBackground(() -> connector.close(closing));
    }

    /** Sends its further operations to this node. */
    public void moveTo(int other) {
        if (other != node) release();
        node = other;
    }

    synchronized void release() {
        if (connection != null && connector.reuse(node, connection)) connection = null;
        disconnect();
    }

    synchronized void dropClosedConnection() {
        if (connection != null && !connector.isOpen(connection)) disconnect();
    }

    /** Returns whether no operation of the turn threw. */
    boolean takeTurn() throws Exception {
        failed = false;
        group.spec.generator.next(this);
        return !failed;
    }
}
