package hunt.states;

import crash.state.CrashState;
import crash.state.Failure;
import crash.state.Plan;
import crash.state.Run;
import crash.state.Subject;
import crash.state.Worker;
import disk.CrashKind;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;

/** A subject whose workers outlive a search, so that shrinking and further attempts find warm processes. */
final class WarmWorkers<P> implements Subject<P>, AutoCloseable {
    private final Subject<P> subject;
    private final Deque<Worker<P>> idle = new ConcurrentLinkedDeque<>();
    private volatile boolean confirms = true;
    /** Callers make a worker slow for good, so that one is kept apart. Only one search at a time asks for them. */
    private Optional<Worker<P>> withCallers = Optional.empty();

    WarmWorkers(Subject<P> subject) {
        this.subject = subject;
    }

    /** Saves the fresh processes from now on, for searches that only look for a confirmed cause again. */
    void stopConfirming() {
        confirms = false;
    }

    @Override
    public Set<CrashKind> kinds(Plan plan) {
        return subject.kinds(plan);
    }

    @Override
    public Optional<Plan> workload(int number) {
        return subject.workload(number);
    }

    @Override
    public Optional<Plan> recovery(CrashState<P> from, long seed) {
        return subject.recovery(from, seed);
    }

    @Override
    public boolean readsBootId() {
        return subject.readsBootId();
    }

    @Override
    public Worker<P> newWorker() {
        return new Lease(Objects.requireNonNullElseGet(idle.poll(), subject::newWorker));
    }

    @Override
    public void close() {
        while (!idle.isEmpty()) idle.pop().close();
        withCallers.ifPresent(Worker::close);
    }

    private final class Lease implements Worker<P> {
        private final Worker<P> worker;
        private Worker<P> recording;

        Lease(Worker<P> worker) {
            this.worker = worker;
            recording = worker;
        }

        @Override
        public Run<P> record(Plan plan, Optional<CrashState<P>> origin) {
            return recording.record(plan, origin);
        }

        @Override
        public List<Failure<P>> check(List<CrashState<P>> states, Depth depth) {
            return worker.check(states, depth);
        }

        @Override
        public void recordCallers() {
            if (withCallers.isEmpty()) {
                withCallers = Optional.of(subject.newWorker());
                withCallers.get().recordCallers();
            }
            recording = withCallers.get();
        }

        @Override
        public void refresh() {
            if (confirms) worker.refresh();
        }

        @Override
        public void close() {
            idle.push(worker);
        }
    }
}
