package runner;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kit.Header;
import kit.Ledger;
import kit.Options;
import kit.TestedSystem;
import kit.TestedSystems;
import kit.cli.TargetValidator;
import kit.pause.Pauses;
import kit.program.ProgramsUnderTest;

/** Of the selected cases, those that judge what {@code --target} and {@code --binary} name. A run must not tell of a target that it did not judge. */
record CasesForTarget(RunOptions asked, TargetValidator judged, boolean toRun, PrintStream out) {
    /** Says how many are left out, and why. */
    List<CaseFile> of(List<CaseFile> selected) {
        if (!selected.isEmpty()
                && selected.stream()
                        .allMatch(f ->
                                f.system().filter(s -> !judged.knowsTarget(s)).isPresent()))
            throw judged.unknownTarget(systems(selected));
        List<CaseFile> known = left(
                selected,
                judged::knowsTarget,
                "do not support the target " + asked.options.targetGiven().orElse(""));
        if (asked.options.binary().isEmpty()) return checked(known);
        String owner = systems(known).stream()
                .filter(s -> s.takesBinary(asked.options))
                .findFirst()
                .map(TestedSystem::name)
                .orElse("");
        if (!owner.isEmpty()) asked.options.binaryIsOf(owner);
        boolean named = !asked.words.isEmpty() || !asked.systems.isEmpty();
        return checked(named ? known : left(known, s -> s.name().equals(owner), "do not test this binary"));
    }

    /** What is listed only need not make sense as a run. */
    private List<CaseFile> checked(List<CaseFile> concerned) {
        if (!toRun) return concerned;
        if (asked.options.pauseOnFailure()) Pauses.requireTerminal();
        ProgramsUnderTest.prepare(systems(concerned), asked.options, judged.repository());
        for (TestedSystem system : systems(concerned)) {
            judged.requireReady(system);
            system.announcement(asked.options).ifPresent(out::println);
        }
        requireReadableLedgers(concerned);
        return concerned;
    }

    /** Otherwise each case would find the same fault of the file, and end as ERROR. */
    private void requireReadableLedgers(List<CaseFile> files) {
        files.stream()
                .flatMap(f -> f.header().stream())
                .map(asked.options::target)
                .distinct()
                .forEach(target -> Ledger.of(judged.repository(), asked.options, target));
    }

    /** Cases of no system that is known judge whatever they like. */
    private List<CaseFile> left(List<CaseFile> files, Predicate<TestedSystem> judges, String why) {
        List<CaseFile> left = files.stream()
                .filter(f -> f.system().map(judges::test).orElse(true))
                .toList();
        int others = files.size() - left.size();
        // the target chooses among the hunts, so leaving out the others needs no message
        boolean choosesHunt = asked.words.isEmpty() && Hunts.areAll(files) && !left.isEmpty();
        if (others > 0 && !choosesHunt) out.println(others + " cases of other systems " + why + " and are left out.");
        return left;
    }

    /** Names the programs that these cases test. The result is empty if the cases belong to no known system. */
    static Optional<String> tested(List<CaseFile> files, Options options) {
        return Optional.of(ProgramsUnderTest.names(systems(files), options)).filter(names -> !names.isEmpty());
    }

    static List<Path> programs(List<CaseFile> files, Options options) {
        return systems(files).stream()
                .flatMap(system -> system.programUnderTest(options).stream())
                .toList();
    }

    static List<TestedSystem> systems(List<CaseFile> files) {
        return files.stream()
                .flatMap(f -> f.header().map(Header::system).stream())
                .distinct()
                .flatMap(name -> TestedSystems.named(name).stream())
                .sorted(Comparator.comparing((TestedSystem s) -> s.numbers().from())
                        .thenComparing(TestedSystem::name))
                .toList();
    }
}
