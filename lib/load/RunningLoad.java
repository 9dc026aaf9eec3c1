package load;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import kit.Unchecked;
import kit.cli.StatusLine;
import org.HdrHistogram.Histogram;

/** A load that is being sent. Whoever breaks something meanwhile says so by {@link #disturbed} and {@link #calm}. */
public final class RunningLoad implements AutoCloseable {
    /** Fewer tell little of a slice's tail. */
    private static final long REQUESTS_PER_SLICE = 5;
    private final Load load;
    private final Plan plan;
    private final Phases phases;
    private final Clock clock;
    private final List<Sender> senders;
    private final List<Tally> tallies;
    private final Generator.Usage before;
    private final ExecutorService threads;
    /** By sender: how long it had a processor. */
    private final List<Future<Long>> busyNanos;
    private final StatusLine progress;
    private LoadResult result;

    RunningLoad(Load load, Plan plan, Phases phases, Clock clock, List<Sender> senders) {
        this.load = load;
        this.plan = plan;
        this.phases = phases;
        this.clock = clock;
        this.senders = senders;
        tallies = senders.stream().map(sender -> sender.tally).distinct().toList();
        EarlierGarbage.collectBefore(clock);
        before = Generator.Usage.now();
        progress = new Progress(load.name, clock, tallies).shown();
        var named = Thread.ofPlatform().daemon().name("load-" + load.name + "-", 0).factory();
        threads = Executors.newFixedThreadPool(senders.size(), named);
        clock.start();
        busyNanos = senders.stream().map(sender -> threads.submit(() -> send(sender))).toList();
        threads.shutdown();
    }

    private long send(Sender sender) {
        try {
            sender.run();
            return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        } catch (Throwable e) {
            clock.stop();
            throw e;
        }
    }

    /** Since the start. */
    public Duration elapsed() { return Duration.ofNanos(clock.nanos()); }

    /** Lets the load go on until so long after its start, or until it is over. */
    public void until(Duration sinceStart) { await(sinceStart.toNanos() - clock.nanos()); }

    private void await(long nanos) { Unchecked.run(() -> threads.awaitTermination(nanos, TimeUnit.NANOSECONDS)); }

    /** From now on something is broken. Requests that this touches count to this phase, also those that fell due before. */
    public void disturbed(String phase) { phases.begin(new Phase(phase, clock.nanos(), true)); }

    /** From now on nothing is broken. */
    public void calm(String phase) { phases.begin(new Phase(phase, clock.nanos(), false)); }

    /** Nothing falls due so long after the start, or later. */
    public void endAt(Duration sinceStart) { clock.endAt(sinceStart.toNanos()); }

    /** @throws kit.UsageError when one is about requests that are not in this load */
    public void require(List<Threshold> goals) { goals.forEach(goal -> goal.requireOneOf(plan.operations.stream().map(Operation::name).toList())); }

    /** Waits until the schedule is over and all is answered; writes the files of the result. */
    public LoadResult finish() {
        if (result != null) return result;
        await(Long.MAX_VALUE);
        clock.stop();
        progress.end();
        busyNanos.stream().filter(sent -> sent.state() == Future.State.FAILED).findFirst().ifPresent(sent -> {
            throw new IllegalStateException("the load " + load.name + " broke", sent.exceptionNow());
        });
        result = gather();
        if (load.folder != null) LoadFiles.write(result, load.folder);
        if (load.c != null) {
            load.c.trail().note(result.told());
            load.c.note(result.inShort());
        }
        return result;
    }

    private LoadResult gather() {
        var after = Generator.Usage.now();
        double wall = clock.nanos() / 1e9;
        var lag = new Histogram(Latencies.HIGHEST_NANOS, 3);
        var slices = new Slices();
        long inTime = 0;
        for (Tally t : tallies) {
            lag.add(t.lag);
            slices.add(t.slices);
            inTime += t.sent.get() - t.lateSent.get();
        }
        Schedule schedule = plan.schedule.until(clock.endNanos());
        long planned = schedule.paced() ? schedule.requests() : inTime;
        double idle = senders.stream().mapToLong(sender -> sender.idleNanos).min().orElse(0) / (wall * 1e9);
        long busiest = busyNanos.stream().mapToLong(Future::resultNow).max().orElse(0);
        var generator = new Generator(planned, inTime, lag, (after.cpuNanos() - before.cpuNanos()) / 1e9, wall, busiest / 1e9 / wall, idle, after.gcMs() - before.gcMs(), after.gcCount() - before.gcCount(), load.connections, new Machine(Generator.slowdown(after.machine().since(before.machine()))));
        return new LoadResult(load.name, schedule, plan.hash(load.connections), phases.all(), parts(), slices.atLeast(REQUESTS_PER_SLICE), generator, load.maxLagMs);
    }

    private Map<String, Part> parts() {
        Map<String, Part> parts = new LinkedHashMap<>();
        List<Phase> all = phases.all();
        for (int phase = 0; phase < all.size(); phase++) {
            Part part = parts.computeIfAbsent(all.get(phase).name(), name -> Part.of(plan.operations.stream().map(Operation::name).toList(), answered(tallies, all, name)));
            for (int operation = 0; operation < plan.operations.size(); operation++)
                for (Tally t : tallies) if (t.found(phase, operation) instanceof Latencies l) part.operation(plan.operations.get(operation).name()).add(l);
        }
        return parts;
    }

    private static long answered(List<Tally> tallies, List<Phase> all, String name) {
        return IntStream.range(0, all.size()).filter(i -> all.get(i).name().equals(name)).mapToLong(i -> tallies.stream().mapToLong(t -> t.answeredIn(i)).sum()).sum();
    }

    /** Ends it, also before its time. */
    @Override public void close() {
        clock.stop();
        progress.end();
        await(TimeUnit.SECONDS.toNanos(2));
    }

    @Override public String toString() { return "load " + load.name; }
}
