package systems.declared;

import hunt.Round;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Case;
import kit.Patience;
import kit.WaitObserver;
import kit.simulated.Simulator;
import org.apache.commons.lang3.ObjectUtils;
import systems.declared.ValueLog.Value;
import workload.Caller;
import workload.ClientGroup;
import workload.Connector;
import workload.Generator;
import workload.LoadShape;
import workload.Op;
import workload.OpHistory;
import workload.Rhythm;
import workload.Workload;
import workload.WorkloadRunner;

/** Writes and deletes values during the faults of a round, and then reads all of them back. */
final class ValueWorkload implements Workload {
    private static final int DELETE_PERCENT = 20;
    /** A late value is told from a lost one by waiting longer, which costs little in virtual time. */
    private static final Duration LEAST_GRACE = Simulator.isInside() ? Duration.ofMinutes(8) : Duration.ZERO;
    /** The final reads and the backlog of a worker grow with each value. */
    private static final int WRITES_UNDER_LOAD = 1000;

    private static final int WRITES_IN_A_ROW = 520;

    private final Values values;
    private final ValueRequests requests;
    private final SystemCluster cluster;
    private final Round round;
    private final Duration delay;
    private Optional<ValueChecks> checks = Optional.empty();

    /** A write or a delete. */
    private record Send(Values values, Request request, Value value, ValueLog.Change change)
            implements Op.Write<Member, String> {
        @Override
        public String send(Member node) throws IOException {
            Response response = values.send(request, value, change);
            if (!response.isSuccess()) throw new IOException(response.toString());
            return response.status();
        }

        @Override
        public String operation() {
            return request.label();
        }

        @Override
        public Object arguments() {
            return Map.of(Names.VALUE, value.text);
        }

        @Override
        public String toString() {
            return operation() + " " + value.text;
        }
    }

    ValueWorkload(SystemCluster cluster, Values values, Round round, Duration delay) {
        this.cluster = cluster;
        this.values = values;
        this.round = round;
        this.delay = delay;
        requests = values.requests;
    }

    /** Lean rounds write too little between two restarts to fill a buffer or a batch, so one of them begins with more. */
    @Override
    public void prepare(WorkloadRunner runner) {
        if (!round.isLean() || round.load() != LoadShape.GROWTH || isCostly()) return;
        runner.runOnce(writers(caller -> {
                    for (int i = values.log.size(); i < WRITES_IN_A_ROW; i++) next(caller);
                })
                .count(1));
    }

    @Override
    public List<ClientGroup<?>> clients() {
        int enough = values.log.size() + (isCostly() ? 0 : WRITES_UNDER_LOAD);
        return List.of(writers(this::next)
                .overlapping(isCostly() ? Rhythm.SPARSE : Rhythm.STEADY)
                .lightWhen(() -> values.log.size() >= enough));
    }

    private boolean isCostly() {
        return requests.write.transport() instanceof ShellTransport
                || requests.readsOneValue()
                || requests.declaredDelay.isPresent();
    }

    private ClientGroup<Member> writers(Generator<Member> generator) {
        Connector<Member> connector = new Connector<>() {
            @Override
            public Member connect(int node) {
                return cluster.member(node);
            }

            @Override
            public Duration timeout() {
                return requests.write.timeout();
            }
        };
        return ClientGroup.writers(
                "w", connector, requests.write.nodes().stream().map(Member::id).toList(), generator);
    }

    private void next(Caller<Member> caller) {
        if (requests.delete.isPresent() && caller.dice().chance(DELETE_PERCENT)) {
            Request delete = requests.delete.get();
            Optional<Value> chosen = values.log.beginDelete(
                    caller.dice().oneOf(delete.nodes()), caller.dice(), requests.declaredDelay.isPresent());
            chosen.ifPresent(value -> caller.send(new Send(values, delete, value, value.delete.orElseThrow())));
            if (chosen.isPresent()) return;
        }
        Value value = values.log.beginWrite(cluster.member(caller.node()));
        caller.send(new Send(values, requests.write, value, value.write));
    }

    /** Otherwise a crash would excuse the loss of all values. */
    @Override
    public void beforeFaults() {
        Duration age = requests.durableAfter.plus(requests.durableAfter.dividedBy(2));
        if (age.isPositive()) Patience.of(age).pause(age);
    }

    @Override
    public void finish(WorkloadRunner runner) {
        Duration grace = ObjectUtils.max(delay.dividedBy(2), LEAST_GRACE);
        WaitObserver.allow(delay.plus(grace));
        FaultTimes faults = values.faultTimes();
        long beginNanos = System.nanoTime();
        Comparison inTime = values.settle(values.compare(faults), delay, faults);
        Comparison atLast = values.settle(inTime, grace, faults);
        round.count("read", false, beginNanos, atLast.failed.isEmpty());
        checks = Optional.of(
                new ValueChecks(requests, values.log.format, faults, inTime, atLast, delay, delay.plus(grace)));
        if (!atLast.isSettled()) return;
        round.checked(
                "acknowledged values",
                atLast.confirmed.stream().filter(value -> !value.wasRead).count());
        values.log.all().stream()
                .filter(value ->
                        atLast.readings.stream().anyMatch(it -> it.numbers().contains(value.number)))
                .forEach(value -> value.wasRead = true);
        round.requireEvidence("acknowledged values", "no acknowledged value was old enough to be owed");
        if (requests.delete.isPresent()) round.checked("deleted values", atLast.confirmedDeletes);
    }

    @Override
    public void check(Case c, OpHistory history) {
        checks.ifPresent(it -> it.recordIn(c));
    }
}
