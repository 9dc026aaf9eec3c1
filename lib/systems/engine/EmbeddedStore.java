package systems.engine;

import cluster.Wait;
import cluster.Wait.Seen;
import deploy.Deployed;
import deploy.Deployment;
import deploy.NodeGroup;
import driver.EmbeddedServer;
import driver.EmbeddedServer.Guarantee;
import driver.Engine;
import driver.FaultModel;
import hunt.Counterexamples;
import hunt.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.Inconclusive;
import search.Choices;
import search.Dice;
import systems.engine.Connection.RequestFailed;
import systems.engine.model.Clause;
import systems.engine.model.ExpectedState;
import systems.engine.model.Violation;
import systems.own.OwnNodes;
import systems.own.OwnServer;
import workload.LoadControl;
import workload.WorkloadRunner;

/** One store of a storage library, in a process that faults can hit (docs/engines.md). */
public final class EmbeddedStore implements Deployed {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    final EngineProcess process;
    final ExpectedState expected;
    final Set<Guarantee> claims;
    /** Holds the latest backup, outside the disk that faults act on. */
    final Path backups;

    private final Case c;
    private final Deployment deployment;
    private volatile BooleanSupplier loadEnded = () -> false;

    /**
     * How one period of load runs.
     *
     * @param checked takes the number of answers that could have failed each check
     * @param failingDisk whether the library may answer with errors, after which its process is restarted
     */
    record Load(
            Choices choices, long seed, LoadControl control, ObjLongConsumer<String> checked, boolean failingDisk) {}

    EmbeddedStore(Case c, boolean lossyDisk, boolean checksDriver) {
        this.c = c;
        OwnServer<EmbeddedServer> driver = ThisSystem.load(c);
        claims = driver.server().guarantees();
        backups = c.workspace().freshDataFolder("backups");
        deployment = Deployment.local(c).onLossyDisks(lossyDisk);
        OwnNodes nodes = addNode(driver);
        c.closeAtEnd(nodes.process(1)::discard);
        deployment.tolerates(faultModel(driver.server().faultModel(nodes.place(1))));
        var timeout = Duration.ofMillis(
                Math.round(REQUEST_TIMEOUT.toMillis() * c.options().timeScale()));
        process = c.closeAtEnd(new EngineProcess(
                nodes.process(1), nodes.place(1), driver.server().settings(nodes.place(1)), timeout));
        c.setUp(() -> new FirstOpening(driver.name(), process).run(checksDriver));
        process.node.judged();
        c.served();
        if (checksDriver) announceUntested();
        expected = new ExpectedState(process.place.choose("keys", 500, 60, 4000), claims);
    }

    /** Creates a store of {@code --driver} or {@code --target}, on the machine's own disk. */
    public static EmbeddedStore start(Case c) {
        return new EmbeddedStore(c, false, true);
    }

    /** The stores of a hunt. */
    public static Target.Factory forHunt(Case c) {
        var checked = new AtomicBoolean();
        return setup -> {
            var store = new EmbeddedStore(c, setup.lossyDisks(), !checked.get());
            checked.set(true);
            return new EngineTarget(store);
        };
    }

    private OwnNodes addNode(OwnServer<EmbeddedServer> driver) {
        var group = NodeGroup.numbered("", List.of(1));
        if (!(driver.server() instanceof Engine)) return new OwnNodes(c, deployment, group, driver);
        var hosted = new HostedEngine(
                driver,
                c.workspace().freshDataFolder("tmp"),
                c.repository().cache().resolve("engines"));
        c.closeAtEnd(hosted::deleteTemporaryFiles);
        var nodes = new OwnNodes(
                c, deployment, group, new OwnServer<>(hosted, driver.name(), driver.fingerprint(), driver.libraries()));
        nodes.process(1).beforeEachStart(hosted::deleteTemporaryFiles);
        return nodes;
    }

    /** A library has no timeouts to provoke, and no handler for signals. But its threads may race. */
    private FaultModel faultModel(FaultModel ofDriver) {
        if (!claims.contains(Guarantee.CRASH_RECOVERY))
            return ofDriver.without("kill", "stop").withoutPowerLoss();
        FaultModel crashes = ofDriver.without(Stream.of("stop", "pause", "slow-disk", "stall-disk")
                        .filter(fault -> !ofDriver.added().contains(fault))
                        .toArray(String[]::new))
                .with("delay-at");
        return claims.contains(Guarantee.DURABLE_SYNC) ? crashes : crashes.withoutPowerLoss();
    }

    private void announceUntested() {
        Stream<String> unclaimed =
                Stream.of(Guarantee.values()).filter(it -> !claims(it)).map(Choices::word);
        Stream<String> missing = Stream.of("scan", "snapshot", "verify", "backup")
                .filter(it -> !process.features().has(it));
        String untested = Stream.concat(unclaimed, missing).collect(Collectors.joining(", "));
        if (!untested.isEmpty()) c.announce("not tested, since the driver does not claim or offer it: " + untested);
    }

    @Override
    public Deployment deployment() {
        return deployment;
    }

    public boolean claims(Guarantee guarantee) {
        return claims.contains(guarantee);
    }

    /** Runs the story while callers use the store, and checks the contract. Returns whether it held. */
    public boolean underLoad(Runnable story) {
        ObjLongConsumer<String> checked = (check, count) -> {
            if (count == 0) c.note("never reached: " + check);
        };
        return underLoad(new Load(Choices.of(c), c.random().nextLong(), LoadControl.STEADY, checked, false), story);
    }

    /** Within a story: waits for so many more acknowledged writes, or for a finding. */
    public void awaitWrites(int count) {
        long wanted = expected.acknowledgedWrites() + count;
        Wait.until(
                count + " writes are acknowledged",
                process.timeout.multipliedBy(2),
                process.node,
                () -> Seen.when(
                        loadEnded.getAsBoolean() || expected.acknowledgedWrites() >= wanted,
                        expected.acknowledgedWrites() + " of " + wanted));
    }

    boolean underLoad(Load load, Runnable story) {
        long writesBefore = expected.acknowledgedWrites();
        var dice = new Dice(load.seed);
        var mix = new Mix(
                load.choices, load.control.load(), dice, expected.allKeys().to(), claims, process.features());
        var openings = new Openings(c, process, expected, load.control, mix);
        var workload = new EngineWorkload(this, mix, openings, load.checked);
        try (var runner = new WorkloadRunner(c, load.control, dice.random().nextLong()).withoutHistory()) {
            loadEnded = runner::isStopped;
            workload.clients().forEach(runner::start);
            try {
                story.run();
                stopClients(runner, load.failingDisk);
            } finally {
                openings.requireNoViolation(); // a wrong answer says more than the crash or the error after it
            }
            if (load.failingDisk) node(1).restart();
            workload.finish(runner);
            if (expected.acknowledgedWrites() == writesBefore) throw new Inconclusive("no write was acknowledged");
            workload.check(c, runner.history());
            return true;
        } catch (Violation e) {
            return fail(e.clause(), e.getMessage());
        } catch (RequestFailed e) {
            return fail(e.clause, e.getMessage());
        } finally {
            openings.disconnect();
        }
    }

    private void stopClients(WorkloadRunner runner, boolean failingDisk) {
        if (!node(1).runs() && !process.node.endedByItself()) node(1).launch();
        try {
            runner.stop();
        } catch (RequestFailed e) {
            if (!failingDisk) throw e;
        }
    }

    /** With the settings, a ledger row can be limited to the stores that have its bug. */
    private boolean fail(Clause clause, String counterexample) {
        return c.check(
                clause.check(),
                List.of(counterexample + "\n  settings: " + deployment.choices().chosen()),
                Counterexamples.noneAgainst(clause.promise()));
    }
}
