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
import hunt.Requests;
import hunt.Target;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.Inconclusive;
import kit.Unchecked;
import search.Choices;
import search.Dice;
import systems.engine.Connection.RequestFailed;
import systems.engine.model.Clause;
import systems.engine.model.Violation;
import systems.own.OwnNodes;
import systems.own.OwnServer;

/** One store of a storage library, in a process that faults can hit (docs/engines.md). */
public final class EmbeddedStore implements Deployed {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    final EngineProcess process;
    final EngineWorkload workload;
    private final Case c;
    private final Deployment deployment;
    private final Set<Guarantee> claims;
    private final Requests requests;
    private volatile boolean loadEnded;

    /**
     * How one period of load runs.
     *
     * @param idle whether writers hold back now
     * @param onFailure is called when the load ends early, after a wrong answer or an error
     * @param failingDisk whether the library may answer with errors, after which its process is restarted
     */
    record Load(Choices choices, long seed, BooleanSupplier idle, Runnable onFailure, boolean failingDisk) {}

    EmbeddedStore(Case c, boolean lossyDisk, boolean checksDriver) {
        this.c = c;
        OwnServer<EmbeddedServer> driver = ThisSystem.load(c);
        claims = driver.server().guarantees();
        requests = Requests.of(c).orElseGet(Requests::new);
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
        workload = new EngineWorkload(c, process, claims, requests);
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

    /** A library has no timeouts to provoke, and no handler for signals. */
    private FaultModel faultModel(FaultModel ofDriver) {
        if (!claims.contains(Guarantee.CRASH_RECOVERY))
            return ofDriver.without("kill", "stop").withoutPowerLoss();
        FaultModel crashes = ofDriver.without(Stream.of("stop", "pause", "slow-disk", "stall-disk")
                .filter(fault -> !ofDriver.added().contains(fault))
                .toArray(String[]::new));
        return claims.contains(Guarantee.DURABLE_SYNC) ? crashes : crashes.withoutPowerLoss();
    }

    private void announceUntested() {
        Stream<String> unclaimed =
                Stream.of(Guarantee.values()).filter(it -> !claims(it)).map(Choices::word);
        Stream<String> missing = Stream.of("scan", "snapshot", "verify")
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
        return underLoad(new Load(Choices.of(c), c.random().nextLong(), () -> false, () -> {}, false), story);
    }

    /** Within a story: waits for so many more acknowledged writes, or for a finding. */
    public void awaitWrites(int count) {
        long wanted = requests.writes() + count;
        Wait.until(
                count + " writes are acknowledged",
                process.timeout.multipliedBy(2),
                process.node,
                () -> Seen.when(loadEnded || requests.writes() >= wanted, requests.writes() + " of " + wanted));
    }

    boolean underLoad(Load load, Runnable story) {
        long writesBefore = requests.writes();
        try {
            runLoad(load, story);
            workload.checkContents();
        } catch (Violation e) {
            return fail(e.clause(), e.getMessage());
        } catch (RequestFailed e) {
            return fail(e.clause, e.getMessage());
        }
        if (requests.writes() == writesBefore) throw new Inconclusive("no write was acknowledged");
        return Stream.of(Clause.values()).filter(this::isTested).allMatch(clause -> check(clause, List.of()));
    }

    private void runLoad(Load load, Runnable story) {
        var dice = new Dice(load.seed);
        Operations operations = workload.draw(load.choices, dice);
        var stopped = new AtomicBoolean();
        var failure = new AtomicReference<RuntimeException>();
        loadEnded = false;
        Thread thread = Thread.ofPlatform().daemon().name("engine-workload").start(() -> {
            try {
                workload.run(operations, dice, load.idle, stopped::get);
            } catch (RuntimeException e) {
                failure.set(e);
                loadEnded = true;
                load.onFailure.run();
            }
        });
        try {
            story.run();
        } catch (RuntimeException e) {
            // the wrong answer that came before a crash says more than the crash
            if (failure.get() instanceof Violation violation) throw violation;
            thread.interrupt();
            throw e;
        } finally {
            stopped.set(true);
        }
        if (!node(1).runs() && !process.node.endedByItself()) node(1).launch();
        Unchecked.run(thread::join);
        boolean excused = load.failingDisk && failure.get() instanceof RequestFailed;
        if (failure.get() != null && !excused) throw failure.get();
        if (load.failingDisk) node(1).restart();
    }

    private boolean isTested(Clause clause) {
        return switch (clause) {
            case DURABILITY -> claims(Guarantee.CRASH_RECOVERY);
            case SUFFIX -> claims(Guarantee.CRASH_RECOVERY) && claims(Guarantee.ORDERED_RECOVERY);
            case BATCHES -> claims(Guarantee.CRASH_RECOVERY) && claims(Guarantee.ATOMIC_BATCHES);
            case DELETES -> claims(Guarantee.DELETES);
            case SCANS -> process.features().has("scan");
            case SNAPSHOTS -> process.features().has("snapshot");
            case INTEGRITY -> process.features().has("verify");
            case OPENS, READS, VALUES, REOPEN, REQUESTS -> true;
        };
    }

    /** With the settings, a ledger row can be limited to the stores that have its bug. */
    private boolean fail(Clause clause, String counterexample) {
        return check(
                clause,
                List.of(counterexample + "\n  settings: " + deployment.choices().chosen()));
    }

    private boolean check(Clause clause, List<String> counterexamples) {
        return c.check(clause.check(), counterexamples, Counterexamples.noneAgainst(clause.promise()));
    }
}
