package kit;

import http.Listener;
import http.Reply;
import http.Tamper;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import kit.Result.NodeResult;
import kit.Result.NodeState;
import kit.text.Secrets;
import kit.verdict.FailedRequests;
import kit.verdict.MemoryShortage;
import kit.verdict.RequestOutcome;

/**
 * The log of one case: every exchange with a server, step and failed check on one clock in {@code case.log},
 * and the last exchanges of each thread, which a failed check quotes. Bounded in size.
 */
public final class Trail implements Listener, AutoCloseable {
    private static final int QUOTED = 3;
    private static final long LIMIT_CHARS = 8L << 20;
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

    private final PrintWriter out;
    private final NodeStates nodes;
    private final ThreadLocal<Deque<String>> recent = ThreadLocal.withInitial(ArrayDeque::new);
    private final ThreadLocal<NodeAnswer> lastAnswer = new ThreadLocal<>();
    private final Deque<String> unlogged = new ArrayDeque<>();
    private long unloggedChars;
    private long writtenChars;
    private volatile Tamper tamper;
    private volatile boolean tampering;
    private volatile boolean exchangesLogged = true;
    private final FailedRequests failedRequests = new FailedRequests();
    private final MemoryShortage memory = new MemoryShortage();
    /** Whether an answer was falsified. */
    volatile boolean tampered;

    private record NodeAnswer(String node, String answer) {}

    /** @param clockMs milliseconds since the start of the case */
    Trail(Path file, LongSupplier clockMs) {
        nodes = new NodeStates(clockMs);
        Unchecked.run("cannot write " + file, () -> Files.createDirectories(file.getParent()));
        out = new PrintWriter(Unchecked.get("cannot write " + file, () -> Files.newBufferedWriter(file)), true);
    }

    @Override public Reply answered(String client, Reply reply) {
        Reply told = tampering ? tamper.apply(reply) : reply;
        if (tampering) tampered = true;
        if (reply.status() >= 500) failedRequests.add(RequestOutcome.ofStatus(reply.status()),
            "HTTP " + reply.status() + (" " + reply.text()).stripTrailing(), reply.status(), "" + reply.status());
        exchange(told.toString());
        return told;
    }

    @Override public void failed(RequestOutcome outcome, String line, Object... results) {
        failedRequests.add(outcome, line.replaceFirst("(?s)^.*? -> ", ""), results);
        exchange(line);
    }

    public FailedRequests failedRequests() { return failedRequests; }

    public MemoryShortage memory() { return memory; }

    /** From now on, answers are falsified while a step judges them, not while servers are being set up. */
    void tamperWith(Tamper how) { tamper = how; }

    /** Returns what it was before. */
    boolean judging(boolean on) {
        boolean before = tampering;
        tampering = on && tamper != null;
        return before;
    }

    /** Notes an exchange with a server; the last few of a thread are quoted by its next failed check. */
    public void exchange(String line) {
        lastAnswer.remove();
        Deque<String> mine = recent.get();
        if (mine.size() == QUOTED) mine.removeFirst();
        mine.addLast(Secrets.mask(line));
        if (exchangesLogged) note(line);
        else holdBack(LocalTime.now().format(CLOCK) + " " + mine.getLast());
    }

    /** As {@link #exchange(String)}. A check that fails on this answer is attributed to the node. */
    public void exchange(String line, String node, String answer) {
        exchange(line);
        lastAnswer.set(new NodeAnswer(node, answer));
    }

    /** The node of this thread's last exchange, if the mismatch quotes its answer; else empty. */
    String nodeThatAnswered(String mismatch) {
        NodeAnswer last = lastAnswer.get();
        return last != null && mismatch.contains(last.answer) ? last.node : "";
    }

    private synchronized void holdBack(String line) {
        unlogged.addLast(line);
        unloggedChars += line.length();
        while (unloggedChars > LIMIT_CHARS) unloggedChars -= unlogged.removeFirst().length();
    }

    /** The latest exchanges since the previous call that did not go to the log. */
    public synchronized List<String> takeUnloggedExchanges() {
        List<String> lines = List.copyOf(unlogged);
        unlogged.clear();
        unloggedChars = 0;
        return lines;
    }

    /** Whether exchanges go to the log. Those of a hunt would fill it within a minute. */
    public void logExchanges(boolean on) { exchangesLogged = on; }

    /** Writes a line with the time of day. */
    public synchronized void note(String line) {
        if (writtenChars > LIMIT_CHARS) return;
        writtenChars += line.length();
        out.println(LocalTime.now().format(CLOCK) + " " + (writtenChars > LIMIT_CHARS ? "(the log ends here: it reached its limit of 8 MiB)" : Secrets.mask(line)));
    }

    /** Notes a server process's state from now on; true if it is new. @param how it came, such as "exit code 137" */
    public boolean nodeIs(String id, long pid, NodeState state, String how) { return nodes.is(id, pid, state, how); }

    List<NodeResult> nodes() { return nodes.results(); }

    /** What this thread judges next is a whole history, which its last exchanges do not explain. */
    public void forget() { recent.remove(); }

    List<String> recent() { return List.copyOf(recent.get()); }

    @Override public void close() { out.close(); }
}
