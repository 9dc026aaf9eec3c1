package systems.own;

import cluster.Node;
import driver.AnyClient;
import driver.NotTaken;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import kit.ClientThreads;
import kit.Processors;
import kit.SetupError;
import kit.Together;
import kit.Trail;
import kit.Unchecked;
import kit.simulated.Simulator;
import kit.text.Causes;
import kit.verdict.RequestOutcome;
import org.apache.commons.lang3.function.FailableFunction;

/** Clients of one node that are kept between requests, each for one request at a time: two who ask at once never wait for each other. */
final class Clients<C extends AnyClient> implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(10);
    /** Virtual time costs only its polls. */
    private static final int MAX_POLL_FACTOR = Simulator.isInside() ? 10 : 1;

    private static final int MAX_CONNECTING = 2;
    private static final Duration CLOSING = Duration.ofSeconds(2);
    private final Trail trail;
    private final Callable<C> connect;
    private final Node process;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Deque<C> idle = new ArrayDeque<>();
    private final AtomicInteger connecting = new AtomicInteger();
    private final Set<C> all = new HashSet<>();
    /** To which the idle ones are connected. */
    private long incarnation;

    Clients(Trail trail, Callable<C> connect, Node process) {
        this.trail = trail;
        this.connect = connect;
        this.process = process;
    }

    /** As the method below, and the log of the case has it: "asked get k on n2 -> absent after 3 ms". */
    <A> A ask(String what, FailableFunction<C, A, Exception> question, Duration limit) throws NotTaken, IOException {
        long start = System.nanoTime();
        Function<Object, String> told = came -> "asked " + what + " on " + process + " -> " + came + " after "
                + (System.nanoTime() - start) / 1_000_000 + " ms";
        try {
            A answer = ask(question, limit);
            String shown = String.valueOf(answer);
            trail.exchange(told.apply(shown), process.id(), shown);
            return answer;
        } catch (NotTaken | IOException e) {
            trail.failed(
                    RequestOutcome.of(e),
                    told.apply((e instanceof NotTaken ? "not taken: " : "unknown: ") + e.getMessage()));
            throw e;
        }
    }

    /**
     * Within the limit, later on a starved machine, whatever the client does. One that did not answer in time, or failed, is never used again.
     *
     * @throws NotTaken when the server surely has not carried it out; @throws IOException when nobody knows
     */
    <A> A ask(FailableFunction<C, A, Exception> question, Duration usualLimit) throws NotTaken, IOException {
        Duration limit = Processors.stretched(usualLimit);
        long deadline = System.nanoTime() + limit.toNanos();
        C client;
        try {
            client = kept().orElse(null);
            if (client == null) client = within(threads, deadline, this::opened);
        } catch (ExecutionException e) {
            ClientThreads.reportAssertion(e.getCause());
            throw new NoConnection("no connection: " + Causes.told(e.getCause()));
        } catch (TimeoutException e) {
            var late = new NoConnection("no connection within " + limit.toMillis() + " ms");
            late.initCause(e);
            throw late;
        }
        C asked = client;
        try {
            A answer = within(threads, deadline, () -> question.apply(asked));
            giveBack(asked);
            return answer;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NotTaken refused) {
                giveBack(asked);
                throw refused;
            }
            drop(asked);
            ClientThreads.reportAssertion(e.getCause());
            throw new IOException(Causes.told(e.getCause()), e.getCause());
        } catch (TimeoutException e) {
            drop(asked);
            throw new IOException("no answer within " + limit.toMillis() + " ms", e);
        }
    }

    static <T> T within(ExecutorService threads, long deadlineNanos, Callable<T> work)
            throws ExecutionException, TimeoutException {
        Future<T> result = threads.submit(work);
        try {
            return result.get(Math.max(1, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            ClientThreads.reportMissingLibrary(e);
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SetupError("interrupted", e);
        } finally {
            result.cancel(true);
        }
    }

    /** One that is connected to the process that runs now. */
    private Optional<C> kept() {
        synchronized (idle) {
            if (incarnation != process.incarnation()) {
                List.copyOf(idle).forEach(this::drop);
                idle.clear();
            }
            incarnation = process.incarnation();
            Optional<C> found = idle.stream().filter(AnyClient::isConnected).findFirst();
            found.ifPresent(idle::remove);
            return found;
        }
    }

    /** An idle client, or a new one. Dozens of sessions that dial at once would keep a recovering node down. */
    C borrow() throws Exception {
        Optional<C> client = kept();
        if (client.isPresent()) return client.get();
        if (connecting.get() >= MAX_CONNECTING) throw new NotTaken("others are still connecting");
        return opened();
    }

    void giveBack(C client) {
        synchronized (idle) {
            idle.push(client);
        }
    }

    private C opened() throws Exception {
        connecting.incrementAndGet();
        try {
            return connected();
        } finally {
            connecting.decrementAndGet();
        }
    }

    /** A new client, however many others are connecting. */
    C connected() throws Exception {
        if (!process.isAlive()) throw new IOException("its process is gone");
        C client = connect.call();
        synchronized (idle) {
            all.add(client);
        }
        try {
            for (int polls = 1; !client.isConnected(); polls++) {
                if (!process.isAlive()) throw new IOException("its process is gone");
                Thread.sleep(POLL.multipliedBy(Math.min(polls, MAX_POLL_FACTOR)));
            }
        } catch (IOException | InterruptedException e) {
            drop(client); // it would go on dialling
            throw e;
        }
        return client;
    }

    void forget(C client) {
        synchronized (idle) {
            all.remove(client);
        }
    }

    private void drop(C client) {
        forget(client);
        threads.submit(() -> {
            client.close();
            return true;
        });
    }

    /** All at once: to close a client of a dead node may take its time. */
    @Override
    public void close() {
        if (threads.isShutdown()) return;
        List<C> open;
        synchronized (idle) {
            open = List.copyOf(all);
        }
        long deadline = System.nanoTime() + CLOSING.toNanos();
        Together.each(
                open,
                client -> // one whose server is gone may fail; it goes with this JVM
                Unchecked.quietly(() -> within(threads, deadline, () -> {
                    client.close();
                    return true;
                })));
        threads.shutdownNow();
    }
}
