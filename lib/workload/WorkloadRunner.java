package workload;

import cluster.Wait;
import cluster.Wait.Seen;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import kit.Case;
import kit.ClientThreads;
import kit.Processors;
import kit.SetupError;
import kit.Unchecked;
import kit.simulated.Simulator;
import org.apache.commons.lang3.ObjectUtils;
import org.apache.commons.lang3.exception.ExceptionUtils;
import search.Dice;

/** Runs clients, and owns their threads, pace, timeouts, connections and history. Its clients are stopped once. */
public final class WorkloadRunner implements AutoCloseable {
    private static final int SWEEP_MS = Simulator.isInside() ? 250 : 50;
    private static final Duration CLOSING = Duration.ofSeconds(2);
    private static final Duration FAILOVER_MARGIN = Duration.ofMillis(500);
    private static final Duration POLL = Duration.ofMillis(5);
    /** A last turn may consist of several operations. */
    private static final int TIMEOUTS_PER_TURN = 3;

    final LoadControl control;
    final Recorder recorder;
    final LeanClients lean = new LeanClients(this);
    /** The nodes that acknowledged the last write of their overlapping client. */
    final Set<Integer> writableNodes = ConcurrentHashMap.newKeySet();

    private final Case c;
    private final LoadShape shape;
    private final SplittableRandom random;
    private final List<RunningGroup<?>> groups = new CopyOnWriteArrayList<>();
    /** The clients whose last turn is awaited, with the limit for it. */
    private final Map<Thread, Duration> awaited = new ConcurrentHashMap<>();

    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("client-timeouts").factory());
    private volatile boolean recovering;

    public WorkloadRunner(Case c, LoadControl control, long seed) {
        this.c = c;
        this.control = control;
        shape = control.load();
        recorder = new Recorder(control);
        random = new SplittableRandom(seed);
        var _ = timer.scheduleWithFixedDelay(
                () -> groups.forEach(group -> group.abortAfter(timeout(group))),
                SWEEP_MS,
                SWEEP_MS,
                TimeUnit.MILLISECONDS);
    }

    /** Keeps no events, for clients that check each answer as it comes. */
    public WorkloadRunner withoutHistory() {
        recorder.keepNothing();
        return this;
    }

    private Duration timeout(RunningGroup<?> group) {
        Duration limit = group.spec.connector.timeout();
        if (group.spec.isImpatient)
            limit = ObjectUtils.min(
                    limit, control.failoverTime().multipliedBy(2).plus(FAILOVER_MARGIN));
        return Processors.stretched(c.options().requestTimeout(limit));
    }

    synchronized Dice newDice() {
        return new Dice(random.split());
    }

    public <C> void start(ClientGroup<C> clients) {
        var group = new RunningGroup<>(this, clients);
        groups.add(group);
        lean.add(group);
        int count = Math.max(clients.count, shape.hasManyClients() ? clients.saturatedCount : 0);
        for (int number = 1; number <= count; number++) {
            Thread thread = spawn(group.clientName(number), new ClientLoop<>(group, number, newDice())::run);
            if (clients.rhythm.isEmpty()) awaited.put(thread, timeout(group).multipliedBy(TIMEOUTS_PER_TURN));
        }
    }

    /** Lets each client of the group take one turn, all at once, and waits for them. It also works after the stop. */
    public <C> void runOnce(ClientGroup<C> clients) {
        var group = new RunningGroup<>(this, clients);
        groups.add(group);
        List<Thread> turns = new ArrayList<>();
        for (int i = 1; i <= clients.count; i++) {
            int number = i;
            Dice dice = newDice();
            turns.add(spawn(group.clientName(number), () -> group.withCaller(number, dice, clients.generator)));
        }
        for (Thread turn : turns) while (!Unchecked.get(() -> turn.join(POLL))) requireWorking();
        groups.remove(group);
        requireWorking();
    }

    /** Sends one operation on a connection of its own, as for a final read. */
    public <C, O extends Op<? super C, R>, R> Event<O, R> send(Connector<C> connector, int node, O op) {
        var event = new AtomicReference<Event<O, R>>();
        runOnce(ClientGroup.background("checker", connector, List.of(node), caller -> event.set(caller.send(op))));
        return event.get();
    }

    /** Ends the load shape: further clients leave, the others rest again, and consumers catch up. */
    public void lightenLoad() {
        recovering = true;
        lean.enter(LeanClients.Mode.FULL);
    }

    /** Lightens the load, and waits until each group has a new successful operation; for writers, a write. */
    public void awaitRecovery(Duration limit, Wait.Server server) {
        lightenLoad();
        groups.forEach(group -> group.errors.keepOnlyLatest());
        long since = System.nanoTime();
        for (RunningGroup<?> group : groups) {
            String success =
                    group.spec.role == ClientGroup.Role.WRITER ? "a write is acknowledged" : "a read is answered";
            try {
                Wait.until(
                        success + " after the faults",
                        limit,
                        POLL,
                        server,
                        () -> Seen.when(isStopped() || !group.isUnservedSince(since), group.lastErrors()));
            } catch (SetupError e) {
                if (e.isTimeout()) group.requireNoBug();
                throw e;
            }
        }
        requireWorking();
    }

    /** Lets each client finish its turn. The operations of overlapping clients stay pending. */
    public void stop() {
        signalStop();
        long since = System.nanoTime();
        awaited.forEach((thread, limit) -> join(thread, limit.minusNanos(System.nanoTime() - since)));
        requireWorking();
    }

    /** As {@link #stop()}, with this limit for the turn of each client. */
    public void stop(Duration limitPerClient) {
        signalStop();
        awaited.keySet().forEach(thread -> join(thread, limitPerClient));
        requireWorking();
    }

    private void signalStop() {
        stopped.countDown();
        lean.enter(LeanClients.Mode.FULL);
    }

    private static void join(Thread thread, Duration limit) {
        Unchecked.await(() -> thread.join(limit));
    }

    /** Whether the clients were stopped, or one of them has failed. */
    public boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Throws the first exception that ended a client. */
    public void requireWorking() {
        if (failure.get() != null) throw ExceptionUtils.asRuntimeException(failure.get());
    }

    /** The operations so far. */
    public OpHistory history() {
        return recorder.history();
    }

    LoadShape load() {
        return recovering || control.isHealing() || recorder.isFull() ? LoadShape.LIGHT : shape;
    }

    boolean holdsConsumers() {
        return shape == LoadShape.GROWTH && !recovering;
    }

    /** Returns early at the stop. Virtual threads are not preempted, so a client without rests has to yield. */
    @SuppressWarnings("ThreadPriorityCheck")
    void sleep(Duration time) {
        if (time.isZero()) Thread.yield();
        else Unchecked.get(() -> stopped.await(time.toNanos(), TimeUnit.NANOSECONDS));
    }

    Thread spawn(String name, Case.Work work) {
        Thread thread = Thread.ofVirtual().name(name).unstarted(ClientThreads.workload(() -> {
            try {
                work.run();
            } catch (Exception | Error e) {
                fail(e);
            } finally {
                threads.remove(Thread.currentThread());
            }
        }));
        threads.add(thread);
        thread.start();
        return thread;
    }

    void requireOpen() {
        if (timer.isShutdown()) throw new CancellationException("the clients have ended");
    }

    private void fail(Throwable error) {
        if (timer.isShutdown()) return;
        failure.compareAndSet(null, error);
        signalStop();
        control.skipRemainingSteps();
    }

    /** Closing a connection to a dead node may block or fail. */
    void closeInBackground(AutoCloseable connection) {
        spawn("closer", () -> Unchecked.discard(connection));
    }

    /** Aborts pending operations, and closes the connections. */
    @Override
    public void close() {
        signalStop();
        timer.shutdownNow();
        long end = System.nanoTime() + CLOSING.toNanos();
        do {
            groups.forEach(group -> group.abortAfter(Duration.ZERO));
            threads.stream().findAny().ifPresent(thread -> join(thread, POLL));
        } while (!threads.isEmpty()
                && System.nanoTime() < end
                && !Thread.currentThread().isInterrupted());
        threads.forEach(Thread::interrupt);
    }
}
