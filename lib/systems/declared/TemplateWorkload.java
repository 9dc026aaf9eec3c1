package systems.declared;

import deploy.AssertionFiles;
import driver.yaml.DriverValues;
import hunt.Counterexamples;
import hunt.Round;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import kit.Case;
import kit.Counterexample;
import kit.Inconclusive;
import kit.SetupError;
import kit.Symptom;
import kit.UsageError;
import kit.WaitObserver;
import systems.declared.CommandTemplate.Command;
import systems.declared.CommandTemplate.Prefix;
import workload.Caller;
import workload.ClientGroup;
import workload.Connector;
import workload.Generator;
import workload.Op;
import workload.OpHistory;
import workload.Workload;
import workload.WorkloadRunner;

/** One timeline of a {@link CommandTemplate}. Its last command may destroy data, so it has a cluster to itself. */
final class TemplateWorkload implements Workload {
    private static final String REPEATED = "parallel-and-serial";
    private static final int DRIVERS = 3;
    private static final int REST_MS = 50;
    private static final int LOOK_MS = 200;
    private static final Duration LONGEST_COMMAND = Duration.ofMinutes(10);

    private final Case c;
    private final SystemCluster cluster;
    private final CommandTemplate template;
    private final List<Command> drivers;
    private final Optional<AssertionFiles> assertions;
    /** A command creates it through {@code ANTITHESIS_STOP_FAULTS}. */
    private final Path quietMark;

    private final Map<String, String> variables;
    private final ReadWriteLock exclusion = new ReentrantReadWriteLock(true);
    private final AtomicBoolean singletonHasBegun = new AtomicBoolean();
    private final AtomicInteger running = new AtomicInteger();
    private final Queue<Counterexample> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean isEnding;
    private volatile boolean isCancelled;
    private Round round;
    private Optional<Command> last = Optional.empty();

    private record Run(TemplateWorkload workload, Command command) implements Op.Write<Integer, String> {
        @Override
        public String send(Integer node) throws IOException, InterruptedException {
            Response response = workload.runChecked(command);
            if (!response.isSuccess()) throw new IOException(response.status());
            return response.status();
        }

        @Override
        public String operation() {
            return command.toString();
        }

        @Override
        public Object arguments() {
            return Map.of();
        }

        /** An {@code eventually_} command may kill it each time. */
        @Override
        public List<String> requiredFeatures() {
            return List.of();
        }

        @Override
        public String toString() {
            return operation();
        }
    }

    TemplateWorkload(Case c, SystemCluster cluster, CommandTemplate template) throws IOException {
        this.c = c;
        this.cluster = cluster;
        this.template = template;
        assertions = c.context().find(AssertionFiles.class);
        drivers = chooseDrivers();
        Path folder = c.workspace().freshDataFolder("template");
        quietMark = folder.resolve("quiet");
        DriverValues.writeFile(folder.resolve("stop-faults"), "#!/bin/sh\n: >\"${0%/*}/quiet\"\n");
        variables = Map.of(
                "ANTITHESIS_STOP_FAULTS", folder.resolve("stop-faults").toString(),
                "TMPDIR", cluster.scratch.toString());
    }

    /** A singleton is the only driver of its timeline. */
    private List<Command> chooseDrivers() {
        Map<String, List<Command>> options = new LinkedHashMap<>();
        List<Command> repeated = template.with(Prefix.PARALLEL_DRIVER, Prefix.SERIAL_DRIVER);
        if (!repeated.isEmpty()) options.put(REPEATED, repeated);
        template.with(Prefix.SINGLETON_DRIVER).forEach(command -> options.put(command.toString(), List.of(command)));
        if (options.isEmpty()) return List.of();
        return options.get(cluster.deployment.choices().chooseFrom("drivers", List.copyOf(options.keySet())));
    }

    private Optional<Command> choose(String setting, Prefix... prefixes) {
        List<Command> commands = template.with(prefixes);
        return commands.isEmpty()
                ? Optional.empty()
                : Optional.of(cluster.deployment.choices().chooseFrom(setting, commands));
    }

    /** Runs a {@code first_} command, and on the first cluster each repeatable one. No fault can explain a failure. */
    void setUp(boolean isFirst) throws IOException, InterruptedException {
        List<Command> due =
                new ArrayList<>(choose("first", Prefix.FIRST).stream().toList());
        if (isFirst) {
            drivers.stream()
                    .filter(command -> command.prefix() != Prefix.SINGLETON_DRIVER)
                    .forEach(due::add);
            due.addAll(template.with(Prefix.ANYTIME));
        }
        for (Command command : due) {
            Response response = run(command);
            if (!response.isSuccess()) throw mistake(command, response);
            if (isFirst) c.announce(command + "\n    -> " + response);
        }
        Files.deleteIfExists(quietMark);
        last = choose("last", Prefix.FINALLY, Prefix.EVENTUALLY);
    }

    private SetupError mistake(Command command, Response response) {
        return new SetupError(cluster.file.placeOf(template.place) + ": " + command + " fails without any fault"
                + "\n  got   " + response + "\n  hint  pass it the addresses of the services by the key env");
    }

    private Response run(Command command) throws IOException, InterruptedException {
        Map<String, String> all = new HashMap<>(variables);
        assertions.ifPresent(files -> all.putAll(files.forNextStart(command.toString())));
        return cluster.programs.run(
                List.of("sh", "-c", "exec \"$0\"", command.file().toString()), all, Optional.empty());
    }

    private Response runChecked(Command command) throws IOException, InterruptedException {
        Response response = run(command);
        if (isCancelled && command.prefix() != Prefix.EVENTUALLY) return response;
        if (response.kind() == Response.Kind.MISTAKE)
            throw new UsageError(mistake(command, response).getMessage());
        round.checked(command.toString(), 1);
        if (response.isSuccess()) return response;
        failures.add(Symptom.of(command.toString()).shownBy(command + " ended with " + response));
        round.skipRemainingSteps();
        return response;
    }

    TemplateWorkload in(Round current) {
        round = current;
        template.with(Prefix.values()).stream()
                .filter(command -> command.prefix() != Prefix.FIRST)
                .forEach(command -> round.checked(command.toString(), 0));
        return this;
    }

    /** Commands set their own pace and retries, so they all run as clients in the background. */
    @Override
    public List<ClientGroup<?>> clients() {
        List<Command> anytime = template.with(Prefix.ANYTIME);
        return List.of(
                group("driver", caller -> take(caller, drivers)).count(drivers.isEmpty() ? 0 : DRIVERS),
                group("anytime", caller -> take(caller, anytime)).count(anytime.isEmpty() ? 0 : 1),
                group("quiet", _ -> {
                            if (Files.exists(quietMark)) round.skipRemainingSteps();
                        })
                        .restingMs(LOOK_MS));
    }

    private static ClientGroup<Integer> group(String name, Generator<Integer> generator) {
        Connector<Integer> connector = new Connector<>() {
            @Override
            public Integer connect(int node) {
                return node;
            }

            @Override
            public Duration timeout() {
                return NO_LIMIT;
            }
        };
        return ClientGroup.background(name, connector, List.of(1), generator).restingMs(REST_MS);
    }

    private void take(Caller<Integer> caller, List<Command> commands) {
        Command command = caller.dice().oneOf(commands);
        Lock lock = switch (command.prefix()) {
            case SERIAL_DRIVER -> exclusion.writeLock();
            case PARALLEL_DRIVER -> exclusion.readLock();
            default -> new ReentrantLock();
        };
        lock.lock();
        running.incrementAndGet();
        try {
            boolean isDue =
                    command.prefix() == Prefix.SINGLETON_DRIVER ? !singletonHasBegun.getAndSet(true) : !isEnding;
            if (!isDue || isCancelled) return;
            caller.send(new Run(this, command));
            // further faults would meet no client
            if (command.prefix() == Prefix.SINGLETON_DRIVER && cluster.file.values.isEmpty())
                round.skipRemainingSteps();
        } finally {
            running.decrementAndGet();
            lock.unlock();
        }
    }

    /** An {@code eventually_} command kills the others. Any other end of a timeline waits for them. */
    @Override
    public void afterFaults() {
        isEnding = true;
        isCancelled =
                last.filter(command -> command.prefix() == Prefix.EVENTUALLY).isPresent();
        WaitObserver.allow(LONGEST_COMMAND);
        var polling = new Polling("the running commands end", LONGEST_COMMAND, Duration.ofMillis(LOOK_MS));
        while (running.get() > 0) {
            if (isCancelled) cluster.programs.killAll();
            if (!polling.goesOn(running + " still run"))
                throw new Inconclusive(
                        "a command did not end within " + LONGEST_COMMAND.toMinutes() + " minutes of the heal");
        }
    }

    @Override
    public void finish(WorkloadRunner runner) {
        if (failures.isEmpty())
            last.ifPresent(command -> runner.runOnce(group("last", caller -> caller.send(new Run(this, command)))));
    }

    @Override
    public void check(Case c, OpHistory history) {
        c.check("commands.succeed", List.copyOf(failures), Counterexamples.none("each command exits with 0"));
    }
}
