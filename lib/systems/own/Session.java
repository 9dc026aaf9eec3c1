package systems.own;

import driver.AnyClient;
import driver.Place;
import fault.Injected;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import kit.ClientThreads;
import kit.Processors;
import kit.SetupError;
import kit.text.Causes;
import kit.verdict.RequestOutcome;
import org.apache.commons.lang3.function.FailableConsumer;
import org.apache.commons.lang3.function.FailableFunction;

/**
 * One client of a driver, with a thread and a line of its own. Each request has a time-out and stands in the case's
 * log. A request that fails throws a {@link SetupError} that blames the server, unless the caller expects failures.
 */
public abstract class Session<C extends AnyClient> implements AutoCloseable {
    private final DrivenCluster<?, ?> cluster;
    private final String name;
    private final ClientLine line;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    private volatile C client;
    private Call last;

    protected Session(
            DrivenCluster<?, ?> cluster, int node, Class<C> type, FailableFunction<Place, C, Exception> connect) {
        this.cluster = cluster;
        name = "c" + cluster.clientsSoFar.incrementAndGet();
        line = new ClientLine(name, cluster.own, cluster.idsFrom(node));
        cluster.sessions.add(this);
        try {
            tell("connect", _ -> {
                Thread.currentThread()
                        .setContextClassLoader(cluster.server.getClass().getClassLoader());
                client = type.cast(cluster.defects.apply(connect.apply(line.place())));
                while (!client.isConnected()) Thread.sleep(10);
            });
        } catch (SetupError e) {
            close();
            throw e;
        }
    }

    protected final <A> A ask(String what, FailableFunction<C, A, Exception> question, Function<A, String> shown) {
        return request(what, question, shown, call -> last = call);
    }

    private <A> A request(
            String what, FailableFunction<C, A, Exception> question, Function<A, String> shown, Consumer<Call> ended) {
        long asked = cluster.now();
        String came;
        RequestOutcome outcome;
        try {
            A answer = inTime(question);
            cluster.c.trail().exchange(end(what + " -> " + shown.apply(answer), asked, ended));
            return answer;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnsupportedOperationException missing) cluster.driverLacks(missing);
            if (cluster.sessions.contains(this)) ClientThreads.reportAssertion(e.getCause());
            outcome = RequestOutcome.of(e);
            came = "unknown: " + Causes.told(e.getCause());
        } catch (TimeoutException e) {
            outcome = RequestOutcome.TIMED_OUT;
            came = "unknown: no answer";
        } catch (SetupError interrupted) {
            cluster.c.trail().exchange(end(what + " -> unknown: interrupted", asked, ended));
            throw interrupted;
        }
        String told = end(what + " -> " + came, asked, ended);
        cluster.c.trail().failed(outcome, told);
        throw SetupError.ofServer("request.gets-an-answer", told, "");
    }

    protected final <A> A ask(String what, FailableFunction<C, A, Exception> question) {
        return ask(what, question, String::valueOf);
    }

    protected final void tell(String what, FailableConsumer<C, Exception> command) {
        ask(what, it -> {
            command.accept(it);
            return "done";
        });
    }

    /** Makes requests that may fail, as the log then shows; empty if one does. */
    public final <A> Optional<A> attempt(Supplier<A> requests) {
        try {
            return Optional.of(requests.get());
        } catch (SetupError e) {
            cluster.requireWholeDriver();
            if (Thread.currentThread().isInterrupted()) throw e;
            return Optional.empty();
        }
    }

    private <A> A inTime(FailableFunction<C, A, Exception> question) throws ExecutionException, TimeoutException {
        long deadline = System.nanoTime()
                + Processors.stretched(cluster.driver.request(cluster.c)).toNanos();
        return Clients.within(thread, deadline, () -> question.apply(client));
    }

    private String end(String words, long asked, Consumer<Call> ended) {
        var call = new Call("" + line, words, asked, cluster.now());
        ended.accept(call);
        return words + " after " + (call.answered() - asked) / 1_000_000 + " ms, by " + line;
    }

    /** The request that ended last, with or without an answer. */
    protected final Call last() {
        return last;
    }

    /** Returns a history entry for an event of this client at the present time. */
    protected final Call event(String words) {
        long now = cluster.now();
        return new Call("" + line, words, now, now);
    }

    /** As the log calls it: {@code c1}, {@code c2} and so on. */
    public String name() {
        return name;
    }

    /** Ends its connections without a goodbye, as the death of its process would. It gets no new ones meanwhile. */
    public Injected cut() {
        return line.cut().in(cluster.c);
    }

    /** Drops all bytes from and to it: to the server, the client sleeps or its machine is gone. */
    public Injected silence() {
        return line.silence().in(cluster.c);
    }

    @Override
    public final void close() {
        if (!cluster.sessions.remove(this)) return;
        try (line) {
            // another thread may still be recording the last request
            request("close", Session::closeClient, String::valueOf, _ -> {});
        } catch (SetupError e) {
            // the log has it, and the end of the line ends its connections
        } finally {
            thread.shutdownNow();
        }
    }

    private static String closeClient(AnyClient client) throws Exception {
        if (client != null) client.close();
        return "done";
    }

    @Override
    public String toString() {
        return name;
    }
}
