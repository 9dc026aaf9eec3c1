package crash.command;

import crash.state.Appearance;
import crash.state.CrashState;
import crash.state.Failure;
import crash.state.Plan;
import crash.state.Run;
import crash.state.Subject;
import crash.state.Violation;
import crash.state.Worker;
import disk.CrashKind;
import disk.Disk;
import disk.Image;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** One recorded run of a command, with the user's recovery and check. */
final class CommandSubject implements Subject<Printed> {
    /** An image is checked with at most so many different outputs, including its shortest and its longest. */
    private static final int MAX_OUTPUTS = 16;

    private record Input(Appearance appearance, int printedBytes) {}

    private final Run<Printed> run;
    private final Checker checker;
    private final Map<Input, Optional<Violation>> outcomes = new ConcurrentHashMap<>();
    private final Set<String> repeatableAnomalies = ConcurrentHashMap.newKeySet();
    /** The appearances that pass with any output. */
    private final Set<Appearance> passed = ConcurrentHashMap.newKeySet();

    private volatile boolean mayIgnoreOutput;

    CommandSubject(Run<Printed> run, Checker checker) {
        this.run = run;
        this.checker = checker;
        mayIgnoreOutput = checker.settings()
                .shellCheck
                .filter(line -> !line.contains(Printed.VARIABLE))
                .isPresent();
    }

    @Override
    public Set<CrashKind> kinds(Plan plan) {
        return checker.settings().kinds();
    }

    @Override
    public Optional<Plan> workload(int number) {
        return number == 0 ? Optional.of(Plan.FIXED) : Optional.empty();
    }

    @Override
    public Optional<Plan> recovery(CrashState<Printed> from, long seed) {
        return checker.settings()
                .recovery
                .filter(_ -> from.run().origin().isEmpty())
                .map(_ -> Plan.FIXED);
    }

    @Override
    public boolean readsBootId() {
        return checker.sandboxes().readsBootId();
    }

    private Checker checkerOf(CrashState<Printed> state) {
        return readsBootId() ? checker.afterReboots(state.reboots()) : checker;
    }

    @Override
    public Worker<Printed> newWorker() {
        return new CommandWorker();
    }

    private Run<Printed> recordRecovery(CrashState<Printed> origin) {
        List<String> command = Sandbox.shell(checker.settings().recovery.orElseThrow());
        Disk disk = origin.disk();
        Sandbox.Recorded recorded = checker.sandboxes().use(sandbox -> {
            sandbox.load(
                    disk.visible(), Printed.before(origin), checkerOf(origin).reboots());
            return sandbox.record(Sandbox.Role.RECOVERY, command, disk, checker.timeout());
        });
        Optional<Violation> violation = recorded.exit().violation(Checker.RECOVERY_SUCCEEDS, "recovery");
        return new Run<>(
                Plan.FIXED,
                Optional.of(origin),
                recorded.recording(),
                recorded.printed(),
                violation.stream().toList());
    }

    private Optional<Violation> checkAnew(Checker booted, Image image, Printed printed) {
        Optional<Violation> outcome = booted.check(image, printed);
        outcome.ifPresent(violation -> {
            String anomaly = violation.counterexample().symptom().anomaly();
            if (repeatableAnomalies.contains(anomaly)) return;
            new Controls(run).requireRepeatable(booted, image, printed, violation);
            repeatableAnomalies.add(anomaly);
        });
        return outcome;
    }

    /** Most checks ignore the output, and one run then stands for all its versions. */
    private boolean passesWithAnyOutput(CrashState<Printed> state, int versions) {
        Image image = state.image();
        var appearance = Appearance.of(state, image, this);
        if (versions > 1 && mayIgnoreOutput && !passed.contains(appearance)) {
            if (checkerOf(state).holdsWithAnyOutput(image)) passed.add(appearance);
            else mayIgnoreOutput = false;
        }
        return passed.contains(appearance);
    }

    private static List<Integer> lengthsToCheck(List<Printed> outputs) {
        List<Integer> lengths =
                outputs.stream().map(Printed::length).distinct().sorted().toList();
        if (lengths.size() <= MAX_OUTPUTS) return lengths;
        return IntStream.range(0, MAX_OUTPUTS)
                .mapToObj(i -> lengths.get(i * (lengths.size() - 1) / (MAX_OUTPUTS - 1)))
                .toList();
    }

    /** Each check has fresh processes, so a refresh only bypasses the remembered outcomes. */
    private final class CommandWorker implements Worker<Printed> {
        private boolean fresh;

        @Override
        public Run<Printed> record(Plan plan, Optional<CrashState<Printed>> origin) {
            return origin.map(CommandSubject.this::recordRecovery).orElse(run);
        }

        @Override
        public List<Failure<Printed>> check(List<CrashState<Printed>> states, Depth depth) {
            List<Printed> outputs = states.stream().map(Printed::before).toList();
            List<Integer> lengths = lengthsToCheck(outputs);
            if (!fresh && passesWithAnyOutput(states.getFirst(), lengths.size())) return List.of();
            for (int i = 0; i < states.size(); i++) {
                if (!lengths.contains(outputs.get(i).length())) continue;
                Optional<Violation> violation = outcome(states.get(i), outputs.get(i));
                if (violation.isPresent()) return List.of(new Failure<>(states.get(i), violation.get()));
            }
            return List.of();
        }

        /** States with the same files may differ in their times, so each has its own image. */
        private Optional<Violation> outcome(CrashState<Printed> state, Printed printed) {
            Image image = state.image();
            var input = new Input(Appearance.of(state, image, CommandSubject.this), printed.length());
            if (!fresh && outcomes.containsKey(input)) return outcomes.get(input);
            fresh = false;
            Optional<Violation> outcome = checkAnew(checkerOf(state), image, printed);
            outcomes.put(input, outcome);
            return outcome;
        }

        @Override
        public void refresh() {
            fresh = true;
        }

        @Override
        public void close() {}
    }
}
