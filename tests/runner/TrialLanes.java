package runner;

import compile.CaseBuild;
import compile.CaseCompiler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Patience;
import kit.Repository;
import kit.Result;

/** Runs trials in a few workers side by side; each lane takes the next piece of work when it is free. */
final class TrialLanes {
    private static final int GRACE_SECONDS = 10;
    private final Path folder;
    private final CaseCompiler compiler;
    private final int lanes;
    private final ReadWriteLock machine = new ReentrantReadWriteLock(true);

    /** @param folder where trials leave their results; those with a red check are deleted */
    TrialLanes(Repository repository, Path folder, int lanes) {
        this.folder = folder;
        this.lanes = lanes;
        compiler = new CaseCompiler(repository);
    }

    /** A piece of work for one lane, such as all trials of one defect until one kills it. */
    interface Work { void in(Lane lane); }

    /** Does all the work and returns when it is done; the first exception of a lane is thrown. */
    void run(List<? extends Work> all) {
        BlockingQueue<Work> waiting = new LinkedBlockingQueue<>(all);
        List<RuntimeException> broken = new ArrayList<>();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < lanes; i++) {
            threads.add(Thread.ofPlatform().name("trials-" + i).start(() -> {
                try (Lane lane = new Lane()) {
                    for (Work w = waiting.poll(); w != null; w = waiting.poll()) w.in(lane);
                } catch (RuntimeException e) {
                    synchronized (broken) {
                        broken.add(e);
                    }
                }
            }));
        }
        threads.forEach(TrialLanes::join);
        if (!broken.isEmpty()) throw broken.getFirst();
    }

    private static void join(Thread t) {
        try {
            t.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized List<Path> compiled(CaseFile file) {
        CaseBuild build = compiler.build(file.header().orElseThrow());
        return Stream.concat(Stream.of(build.classes()), build.libraries().stream()).toList();
    }

    /** One worker, replaced when a trial loses or spends it. */
    final class Lane implements AutoCloseable {
        private final Workers workers = new Workers();
        private WorkerProcess worker;
        private volatile boolean stopped;
        private boolean starved;

        Trial.Outcome judge(Trial trial) { return decided(trial, false); }

        /** Ends soon after the first failure. If the ledger excuses that one, the case runs again to its end. */
        Trial.Outcome judgeUntilRed(Trial trial) {
            Trial.Outcome outcome = decided(trial, true);
            return stopped && outcome.red().isEmpty() ? judge(trial) : outcome;
        }

        /** As in a run, a case that the others may have starved runs again alone. */
        private Trial.Outcome decided(Trial trial, boolean stopsEarly) {
            Trial.Outcome first = holding(machine.readLock(), trial, stopsEarly);
            return starved && lanes > 1 ? holding(machine.writeLock(), trial, stopsEarly) : first;
        }

        private Trial.Outcome holding(Lock share, Trial trial, boolean stopsEarly) {
            share.lock();
            try {
                return judge(trial, stopsEarly);
            } finally {
                share.unlock();
            }
        }

        private Trial.Outcome judge(Trial trial, boolean stopsEarly) {
            Path own = folder.resolve(trial.name());
            List<String> arguments = new ArrayList<>(List.of("--run-folder", own.toString()));
            arguments.addAll(trial.arguments());
            Path caseFolder = own.resolve(trial.file().name());
            Leftovers.deleteTree(own);
            caseFolder.toFile().mkdirs();
            var order = new Wire.Order(Wire.Order.Kind.CASE, trial.file().file().toString(), compiled(trial.file()).stream().map(Path::toString).toList(), arguments, caseFolder.resolve("output.log").toString());
            if (worker == null) worker = workers.next();
            stopped = false;
            starved = false;
            Trial.Outcome outcome;
            try (var _ = stopsEarly ? earlyStop(worker, caseFolder) : null) {
                outcome = run(trial, order, caseFolder);
            }
            if (stopped) close();
            if (!outcome.red().isEmpty()) Leftovers.deleteTree(own);
            return outcome;
        }

        private EarlyStop earlyStop(WorkerProcess running, Path caseFolder) {
            return new EarlyStop(caseFolder.resolve("case.log"), EarlyStop.GRACE, () -> {
                stopped = true;
                running.stop();
            });
        }

        private Trial.Outcome run(Trial trial, Wire.Order order, Path caseFolder) {
            try {
                Duration limit = Patience.longest(trial.limit()); // the case heeds its own
                Wire.Report report = worker.run(order, limit.plusSeconds(GRACE_SECONDS).toMillis(), step -> {});
                if (report.spent()) close();
                if (report.kind() != Wire.Report.Kind.ENDED) return Trial.Outcome.noResult(trial, report.text());
                Result result = Result.read(caseFolder.resolve("result.json"));
                starved = result.conditions().starved();
                return Trial.Outcome.of(trial, result);
            } catch (WorkerLost e) {
                worker = null;
                Path soFar = caseFolder.resolve("result.json");
                if (stopped && Files.exists(soFar)) return Trial.Outcome.of(trial, Result.read(soFar));
                return Trial.Outcome.noResult(trial, e.getMessage());
            }
        }

        @Override public void close() {
            if (worker != null) worker.end();
            worker = null;
        }
    }
}
