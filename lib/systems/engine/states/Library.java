package systems.engine.states;

import crash.record.FileWatch;
import crash.report.CrashReport;
import crash.report.FindingFolder;
import crash.state.CrashState;
import crash.state.Plan;
import crash.state.Violation;
import crash.state.Worker;
import deploy.AssertionFiles;
import deploy.Deployment;
import disk.CrashKind;
import disk.Image;
import driver.EmbeddedServer.Guarantee;
import driver.Place;
import hunt.states.StateTarget;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kit.Case;
import kit.Skipped;
import kit.Unchecked;
import kit.UsageError;
import kit.text.Json;
import kit.text.ResultFile;
import search.Choices;
import search.ScheduleStep;
import systems.engine.EngineDriver;
import systems.engine.WriteMix;
import systems.engine.model.Clause;

/** A storage library whose crash states are checked against docs/contracts/engine.md. */
public final class Library implements StateTarget<Promises> {
    /** These operations stand for drawn ones. The first takes the workload's number, and the second a seed. */
    private static final String DRAW_WORKLOAD = "draw-workload";

    private static final String DRAW_RECOVERY = "draw-recovery";
    /** A recording is too short for the lowest shares of a live round. */
    private static final List<String> SYNC_PERCENTS = List.of("30", "100");

    final EngineDriver driver;
    final Setup setup;
    final Set<Guarantee> claims;
    final Locations locations;
    final HangDetector hangs;
    final PidFiles pidFiles = new PidFiles();
    final ColdStarts coldStarts = new ColdStarts();
    final FileWatch bootIdWatch = FileWatch.ofBootId();
    final AssertionFiles assertions;

    private final Place template;
    private final AtomicInteger workers = new AtomicInteger();
    private final Map<Map<String, String>, Set<CrashKind>> kindsBySettings = new ConcurrentHashMap<>();

    /** The file beside a saved folder. The path is empty unless the store is pinned to it. */
    record Saved(Promises.Promise promise, String path) {}

    /** The template is the place of a store that was created. */
    public Library(EngineDriver driver, Place template, Setup setup) {
        this.driver = driver;
        this.template = template;
        this.setup = setup;
        if (driver.server().refusesRoot() && "root".equals(System.getProperty("user.name")))
            throw new Skipped("the driver refuses root: run Casebook as another user");
        Case c = driver.c();
        assertions = c.context().find(AssertionFiles.class).orElseGet(() -> new AssertionFiles(c));
        claims = driver.server().guarantees();
        locations = c.closeAtEnd(new Locations(c.workspace().dataFolder()));
        hangs = new HangDetector(driver.timeout(), c.options().timeScale());
        // the second host of a Java driver builds a class cache, which is not to take the time of the search
        try (var unused = Deployment.local(c)) {
            c.setUp(() -> driver.addNode(unused, "unused", UnaryOperator.identity()));
        }
    }

    @Override
    public Set<CrashKind> kinds(Plan plan) {
        return kindsBySettings.computeIfAbsent(plan.settings(), settings -> {
            Choices choices = Choices.fixed(settings);
            var place = new StorePlace(template, template.folder(), choices::choose);
            return setup.kinds(driver.faultModel(place));
        });
    }

    @Override
    public Optional<Plan> workload(int number) {
        Map<String, String> settings = new TreeMap<>(setup.pinned());
        settings.putIfAbsent(WriteMix.SYNC_PERCENT, SYNC_PERCENTS.get(number % SYNC_PERCENTS.size()));
        return Optional.of(new Plan(settings, List.of(DRAW_WORKLOAD + " " + number)));
    }

    @Override
    public Optional<Plan> recovery(CrashState<Promises> from, long seed) {
        return Optional.of(new Plan(from.run().plan().settings(), List.of(DRAW_RECOVERY + " " + seed)));
    }

    private static Optional<Long> argumentOf(String operation, Plan plan) {
        return plan.operations().stream()
                .map(ScheduleStep::parse)
                .filter(step -> step.name().equals(operation))
                .map(step -> Long.parseLong(step.arguments().getFirst()))
                .findFirst();
    }

    Store newStore(Plan plan, Location location) {
        Choices choices = argumentOf(DRAW_WORKLOAD, plan)
                .map(number -> Choices.drawn(plan.settings(), driver.c().seed(), number.intValue()))
                .orElseGet(() -> Choices.fixed(plan.settings()));
        Store store = Unchecked.get(() -> new Store(driver.server(), template, choices, location.folder));
        if (store.launch.folder().isPresent()) location.pin();
        return store;
    }

    List<String> operations(Plan plan, Store store, List<String> tasks) {
        Function<Long, Workloads> drawn = number -> new Workloads(store.choices, claims, tasks, mixWithSeed(number));
        return argumentOf(DRAW_WORKLOAD, plan)
                .map(drawn.andThen(Workloads::forNewStore))
                .or(() -> argumentOf(DRAW_RECOVERY, plan).map(drawn.andThen(Workloads::forRecovery)))
                .orElse(plan.operations());
    }

    /** Hunts with consecutive seeds must not share workloads. */
    private long mixWithSeed(long number) {
        return new SplittableRandom(driver.c().seed()).nextLong() + number;
    }

    @Override
    public boolean readsBootId() {
        return bootIdWatch.wasUsed();
    }

    /** Whether the ledger excuses this violation, whatever crash preceded it. */
    boolean isAlwaysKnown(Violation violation) {
        return new CrashReport(driver.c()).isKnown(violation);
    }

    boolean claims(Clause clause) {
        return clause != Clause.SUFFIX || claims.contains(Guarantee.ORDERED_RECOVERY);
    }

    @Override
    public Worker<Promises> newWorker() {
        return new LibraryWorker(this, workers.incrementAndGet());
    }

    @Override
    public String promiseOf(String check) {
        return Stream.of(Clause.values())
                .filter(clause -> clause.check().equals(check))
                .map(Clause::promise)
                .findFirst()
                .orElse(
                        check.startsWith("server.")
                                ? "no panic, data race, sanitizer report or failed assertion"
                                : "the library answers each request");
    }

    @Override
    public String essentialCheck() {
        return Clause.DURABILITY.check();
    }

    @Override
    public void savePromises(CrashState<Promises> state, Path file) {
        Location location = state.run().promises().location();
        String path = location.isPinned() ? location.folder.toString() : "";
        ResultFile.keep(file, Json.indented(new Saved(Promises.of(state), path)));
    }

    @Override
    public List<Violation> checkSaved(Image image, Path promises) {
        Saved saved = Unchecked.orThrow(
                () -> Json.MAPPER.readValue(promises.toFile(), Saved.class),
                e -> new UsageError("cannot read " + promises + ": " + e.getMessage()));
        Location location = saved.path.isEmpty() ? locations.next() : locations.restore(Path.of(saved.path));
        Store store = newStore(new Plan(setup.pinned(), List.of()), location);
        store.useKey(WriteStep.MAX_KEYS - 1);
        try (var host = new Host(this, "checking", Optional.empty())) {
            host.startsAfter(FindingFolder.reboots(promises.getParent()));
            var check = new ImageCheck(host, store, List.of(saved.promise), Worker.Depth.WRITE);
            check.run(image, location, HangDetector.Limit.FULL);
            setup.coverage()
                    .checked(
                            List.of(),
                            check.tested.stream()
                                    .filter(this::claims)
                                    .map(Clause::check)
                                    .toList());
            return List.copyOf(check.violations.keySet());
        }
    }
}
