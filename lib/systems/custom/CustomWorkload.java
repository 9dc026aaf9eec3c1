package systems.custom;

import cluster.Wait.Seen;
import com.fasterxml.jackson.databind.JsonNode;
import driver.yaml.DeclaredOperation;
import driver.yaml.YamlCustom;
import driver.yaml.YamlCustom.Connection;
import hunt.Counterexamples;
import hunt.Round;
import hunt.model.ModelCheck;
import hunt.model.ObjectPool;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kit.Case;
import kit.Counterexample;
import kit.SetupError;
import search.Dice;
import systems.own.PlainCluster;
import workload.Caller;
import workload.ClientGroup;
import workload.Connector;
import workload.Event;
import workload.NodeErrors;
import workload.OpHistory;
import workload.Workload;
import workload.WorkloadRunner;

/** Draws the operations that a YAML driver declares, and has its model and its invariant check them. */
final class CustomWorkload implements Workload {
    private static final int MIN_WRITERS = 4;
    private static final int SATURATING_WRITERS = 16;
    /** An invariant needs no search, so its objects can live longer. */
    private static final int WRITES_WITHOUT_MODEL = 1000;

    private final YamlCustom server;
    private final CustomTarget.Checkers checkers;
    private final Round round;
    private final boolean isFirstRound;
    private final List<Integer> nodes;
    private final Connector<Connection> connector;
    private final ObjectPool<Connection> objects;
    private int firstFinalEvent = Integer.MAX_VALUE;

    CustomWorkload(
            YamlCustom server,
            PlainCluster cluster,
            CustomTarget.Checkers checkers,
            Round round,
            boolean isFirstRound) {
        this.isFirstRound = isFirstRound;
        this.server = server;
        this.checkers = checkers;
        this.round = round;
        nodes = cluster.deployment().ids();
        connector = node -> server.connect(cluster.own().place(node));
        objects = new ObjectPool<Connection>(round, "o").setUpBy(this::setUp);
        OptionalInt writes = server.writesPerObject();
        if (server.isSingleObject()) objects.single();
        else if (checkers.model().isEmpty()) objects.limitedTo(writes.orElse(WRITES_WITHOUT_MODEL), Integer.MAX_VALUE);
        else objects.limitedTo(writes.orElse(ObjectPool.DEFAULT_WRITES), ObjectPool.DEFAULT_OPEN_WRITES);
    }

    private static CustomOp draw(DeclaredOperation operation, String object, Dice dice) {
        return new CustomOp(operation.name, operation.writes, object, operation.drawArguments(dice.random()));
    }

    private List<CustomOp> setUp(String object, Dice dice) {
        return server.operations().stream()
                .filter(it -> it.isSetUp)
                .map(it -> draw(it, object, dice))
                .toList();
    }

    private List<CustomOp> finalReads(String object, Dice dice) {
        return server.finalOperations().stream()
                .flatMap(it -> it.finalArguments(dice.random()).stream()
                        .map(args -> new CustomOp(it.name, it.writes, object, args)))
                .toList();
    }

    private void send(Caller<Connection> caller, DeclaredOperation operation) {
        if (operation.writes) objects.write(caller, object -> draw(operation, object, caller.dice()));
        else objects.read(caller, object -> draw(operation, object, caller.dice()));
    }

    /** An operation that a new cluster does not serve is a mistake in the set-up, and no finding. */
    @Override
    public void prepare(WorkloadRunner runner) {
        if (!isFirstRound) return;
        try {
            awaitEachOperation(runner, "each operation succeeds on the new cluster");
        } catch (SetupError e) {
            throw e.isTimeout() ? new SetupError(e.getMessage()) : e;
        }
    }

    /** Sends all operations in their declared order, at one node after the other, until each has succeeded. */
    private void awaitEachOperation(WorkloadRunner runner, String condition) {
        List<DeclaredOperation> due = server.operations().stream()
                .filter(it -> it.weight > 0 || !it.writes)
                .toList();
        Set<String> unserved = due.stream().map(it -> it.name).collect(Collectors.toCollection(TreeSet::new));
        round.await(condition, () -> {
            var errors = new NodeErrors();
            for (int node : nodes) {
                int first = runner.history().events().size();
                runner.runOnce(ClientGroup.background(
                        "trial", connector, List.of(node), caller -> due.forEach(it -> send(caller, it))));
                List<Event<CustomOp, JsonNode>> events = runner.history().of(CustomOp.class);
                for (Event<CustomOp, JsonNode> event : events.subList(first, events.size())) {
                    if (event.ok()) unserved.remove(event.op().operation());
                    else errors.add(event);
                }
                if (unserved.isEmpty()) return Seen.done(true);
            }
            return Seen.notYet(String.join(", ", unserved) + " never succeeded; " + errors.describe());
        });
    }

    @Override
    public List<ClientGroup<?>> clients() {
        List<DeclaredOperation> mix = server.operations().stream()
                .flatMap(it -> Collections.nCopies(it.weight, it).stream())
                .toList();
        List<DeclaredOperation> reads = mix.stream().filter(it -> !it.writes).toList();
        return List.of(
                ClientGroup.writers(
                                "w",
                                connector,
                                nodes,
                                caller -> send(caller, caller.dice().oneOf(mix)))
                        .count(Math.max(MIN_WRITERS, nodes.size()))
                        .saturatedBy(server.isSingleObject() && checkers.model().isPresent() ? 0 : SATURATING_WRITERS),
                ClientGroup.readers(
                                "r",
                                connector,
                                nodes,
                                caller -> send(caller, caller.dice().oneOf(reads)))
                        .count(reads.isEmpty() ? 0 : nodes.size()));
    }

    @Override
    public void finish(WorkloadRunner runner) {
        awaitEachOperation(runner, "each operation succeeds after the faults");
        firstFinalEvent = runner.history().events().size();
        objects.readBack(runner, connector, nodes, this::finalReads);
    }

    /** Both programs answer before the first check is recorded, so that a broken one leaves no finding. */
    @Override
    public void check(Case c, OpHistory history) {
        List<Event<CustomOp, JsonNode>> events = history.of(CustomOp.class);
        Optional<List<Counterexample>> violations =
                checkers.invariant().map(it -> it.violations(round, objects.names(), events, firstFinalEvent));
        checkers.model().ifPresent(model -> ModelCheck.check(c, round, "model.linearizable", model, events));
        violations.ifPresent(found -> c.check("invariant.holds", found, Counterexamples.none("the invariant holds")));
    }
}
