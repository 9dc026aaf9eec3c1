package systems.engine;

import driver.EmbeddedServer.Guarantee;
import driver.NotTaken;
import history.linear.Outcome;
import hunt.Counterexamples;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;
import kit.Case;
import kit.Leftovers;
import search.Dice;
import systems.engine.Connection.Features;
import systems.engine.model.Clause;
import systems.engine.model.ExpectedState;
import systems.engine.model.ExpectedState.Read;
import systems.engine.model.KeyRange;
import systems.engine.model.Write;
import workload.Caller;
import workload.ClientGroup;
import workload.Generator;
import workload.Op;
import workload.OpHistory;
import workload.Workload;
import workload.WorkloadRunner;

/** Writes, reads and maintains a store. Each answer is checked as it comes, and a wrong one throws a violation. */
final class EngineWorkload implements Workload {
    private static final List<Integer> NODE = List.of(1);
    private static final int REST_MS = 1;

    private final Mix mix;
    private final Openings openings;
    private final ExpectedState expected;
    private final Set<Guarantee> claims;
    private final Features features;
    private final Path backups;
    private final ObjLongConsumer<String> checked;

    /** Crashes and rejections are routine here. They are outcomes, so that no client backs off after them. */
    private record Request(String operation, boolean writes, Opening opening, EngineProcess.Request body)
            implements Op<Connection, Outcome> {
        @Override
        public Outcome send(Connection connection) {
            try {
                body.send(connection);
                return Outcome.OK;
            } catch (NotTaken e) {
                return Outcome.REJECTED;
            } catch (IOException e) {
                opening.disconnected(e);
                return Outcome.UNKNOWN;
            }
        }

        @Override
        public Outcome outcomeOf(Outcome result) {
            return result;
        }
    }

    EngineWorkload(EmbeddedStore store, Mix mix, Openings openings, ObjLongConsumer<String> checked) {
        this.mix = mix;
        this.openings = openings;
        this.checked = checked;
        expected = store.expected;
        backups = store.backups;
        claims = store.claims;
        features = store.process.features();
    }

    /** Openings, maintenance and backups count as reads: they go on while the writers are idle. */
    @Override
    public List<ClientGroup<?>> clients() {
        return List.of(
                ClientGroup.readers("opener", openings, NODE, openings::supervise)
                        .restingMs(0),
                ClientGroup.writers("writer", openings, NODE, openings.whileOpen(this::write))
                        .count(mix.writers)
                        .restingMs(0),
                readers("reader", mix.readers, this::read, mix::readGapMs),
                readers("maintainer", mix.maintainers(), this::maintain, mix.maintenance::drawGapMs),
                readers("backup", mix.backupClients, this::backUp, Mix.Rate.SOMETIMES::drawGapMs));
    }

    private ClientGroup<Connection> readers(
            String name, int count, BiConsumer<Caller<Connection>, Opening> turn, ToLongFunction<Dice> gapMs) {
        Generator<Connection> whileOpen = openings.whileOpen(turn);
        Generator<Connection> withGap = caller -> {
            whileOpen.next(caller);
            caller.hold(Math.toIntExact(gapMs.applyAsLong(caller.dice())));
        };
        return ClientGroup.readers(name, openings, NODE, withGap).count(count).restingMs(0);
    }

    private void write(Caller<Connection> caller, Opening opening) {
        Optional<Write> begun = expected.begin(mix.changes(caller.dice()), mix.syncs(caller.dice()));
        if (begun.isEmpty()) {
            caller.hold(REST_MS);
            return;
        }
        Write write = begun.get();
        var sent = caller.send(new Request(write.operation(), true, opening, connection -> {
            connection.write(write.batch(), write.sync());
            expected.acknowledge(write);
        }));
        if (!sent.rejected()) return;
        expected.reject(write);
        caller.hold(REST_MS);
    }

    private void read(Caller<Connection> caller, Opening opening) {
        Dice dice = caller.dice();
        if (features.has("snapshot") && mix.takesSnapshot(dice))
            caller.send(new Request("snapshot", false, opening, it -> snapshot(it, dice)));
        else if (features.has("scan") && dice.chance(22))
            caller.send(new Request("scan", false, opening, it -> scan(it, dice)));
        else caller.send(new Request("get", false, opening, it -> get(it, dice)));
    }

    private void maintain(Caller<Connection> caller, Opening opening) {
        String task = caller.dice().oneOf(mix.tasks);
        caller.send(new Request(task, false, opening, it -> it.maintain(task)));
    }

    private void backUp(Caller<Connection> caller, Opening opening) {
        Leftovers.entries(backups).forEach(Leftovers::deleteTree);
        KeyRange all = expected.allKeys();
        caller.send(new Request("backup", false, opening, connection -> {
            long called = expected.tick();
            expected.checkBackup(
                    new Read(all, connection.backup(backups.resolve("latest"), all), called, expected.tick()));
        }));
    }

    private void get(Connection connection, Dice dice) throws IOException, NotTaken {
        int key = mix.keyToRead(dice);
        long called = expected.tick();
        Map<Integer, String> value = Collections.singletonMap(key, connection.get(KeyRange.name(key)));
        expected.checkKeys(new Read(KeyRange.only(key), value, called, expected.tick()), "a get", Clause.READS);
    }

    private void scan(Connection connection, Dice dice) throws IOException, NotTaken {
        KeyRange range = mix.rangeToRead(dice);
        long called = expected.tick();
        expected.checkScan(new Read(range, connection.scan(range), called, expected.tick()));
    }

    private void snapshot(Connection connection, Dice dice) throws IOException, NotTaken {
        KeyRange range = mix.rangeToRead(dice);
        long called = expected.tick();
        Connection.Scans scans = connection.snapshot(range, mix.snapshotHoldMs(dice));
        expected.checkSnapshot(new Read(range, scans.first(), called, expected.tick()), scans.second());
    }

    @Override
    public void finish(WorkloadRunner runner) {
        openings.checkContents();
    }

    /** No answer was wrong if it comes to this. A clause passes only if some answer could have broken it. */
    @Override
    public void check(Case c, OpHistory history) {
        Map<Clause, Long> exercised = expected.takeExercised();
        for (Clause clause : Clause.values()) {
            if (!applies(clause)) continue;
            long count = exercised.getOrDefault(clause, 0L);
            checked.accept(clause.check(), count);
            if (count > 0) c.check(clause.check(), List.<String>of(), Counterexamples.noneAgainst(clause.promise()));
        }
    }

    private boolean applies(Clause clause) {
        return switch (clause) {
            case DURABILITY -> claims.contains(Guarantee.CRASH_RECOVERY);
            case SUFFIX -> applies(Clause.DURABILITY) && claims.contains(Guarantee.ORDERED_RECOVERY);
            case BATCHES -> applies(Clause.DURABILITY) && claims.contains(Guarantee.ATOMIC_BATCHES);
            case DELETES -> claims.contains(Guarantee.DELETES);
            case SCANS -> features.has("scan");
            case SNAPSHOTS -> features.has("snapshot");
            case BACKUPS -> features.hasBackups();
            case INTEGRITY -> features.has("verify");
            case OPENS, READS, VALUES, REOPEN, REQUESTS -> true;
        };
    }
}
