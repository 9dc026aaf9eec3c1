package hunt.shrinking;

import static java.nio.charset.StandardCharsets.UTF_8;

import cluster.Stacks;
import com.google.common.collect.Streams;
import compile.CaseSource;
import compile.Directives;
import hunt.clusters.Findings;
import hunt.clusters.Occurrence;
import hunt.corpus.HuntMemory;
import hunt.finding.Rate;
import hunt.finding.ReplayFlags;
import hunt.finding.SavedFinding;
import hunt.finding.Signature;
import hunt.finding.WithoutProbes;
import hunt.steps.DiskSetting;
import hunt.steps.Script;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.DriverFiles;
import kit.FailureKind;
import kit.Header;
import kit.Leftovers;
import kit.Repository;
import kit.Result;
import kit.SimulationOptions;
import kit.TextFile;
import kit.Unchecked;
import kit.Workspace;
import kit.cli.CommandText;
import kit.cli.FailureText;
import kit.text.Json;
import kit.text.ResultFile;
import kit.text.SecretCopies;
import kit.text.SecretWords;
import org.apache.commons.lang3.StringUtils;
import search.FaultSchedule;
import search.ScheduleStep;

/** Writes a finding as data, as a schedule, and as a copy of the hunting case that replays it. */
record FoundCase(
        Case c,
        Findings.Group group,
        int number,
        List<Findings.Group> furtherSymptoms,
        HuntMemory memory,
        String huntId,
        WithoutProbes withoutProbes) {
    /** A driver needs such libraries to reach its server, so they say nothing about that server's release. */
    private static final Pattern PLUMBING = Pattern.compile(
            "com\\.(fasterxml|squareup|google)|org\\.(slf4j|apache\\.(commons|logging|httpcomponents))|ch\\.qos|io\\.(grpc|netty)");

    private static final Set<String> FLAGS_OF_THE_SEARCH = Set.of(
            "--minutes",
            "--rounds",
            "--shrink-minutes",
            "--faults",
            "--choose",
            "--seed",
            "--corpus",
            "--keep-going",
            "--no-corpus",
            "--schedule",
            "--runs",
            "--retry-of");

    private Path schedule() {
        return c.workspace().file(number == 1 ? "schedule.json" : "schedule-" + number + ".json");
    }

    private Path source() {
        String check = group.first().check().replaceFirst(".*/", "").replaceAll("\\W", "_");
        return c.workspace().file("found_" + check + (number == 1 ? "" : "_" + number) + ".java");
    }

    void write(Reproduction reproduction) {
        Script script = reproduction.script();
        memory.keep(group, script, reproduction.rate());
        int nodes = reproduction.occurrence().story().nodes().size();
        new FaultSchedule(c.seed(), nodes, script.steps()).write(schedule(), List.of());
        writeSource(script, reproduction.rate());
        var recipe = new SavedFinding.Recipe(
                nodes,
                script.steps().stream().map(ScheduleStep::toString).toList(),
                reproduction.summary(stepsAtFirst()),
                causeOf(reproduction),
                reproduction.rate(),
                DiskSetting.model(script));
        new SavedFinding(
                        SavedFinding.FORMAT,
                        SavedFinding.nameOf(number),
                        Signature.of(group.first()),
                        group.title(),
                        Signature.of(group.first()).summary(),
                        origin(),
                        recipe,
                        sighting(reproduction.occurrence()))
                .write(c.workspace().caseFolder());
    }

    void delete() {
        Stream.of(schedule(), source(), SavedFinding.fileIn(c.workspace().caseFolder(), number))
                .forEach(Leftovers::deleteTree);
    }

    private List<String> causeOf(Reproduction reproduction) {
        Stream<String> symptoms = furtherSymptoms.stream()
                .map(it -> "also shows as " + it.title() + ", in " + it.cluster() + ": "
                        + Reproduction.shown(
                                StringUtils.substringBefore(it.first().failure().counterexample(), "\n")));
        Occurrence occurrence = reproduction.occurrence();
        List<String> blocked = occurrence.finding().failure().kind() == FailureKind.LIVENESS
                ? Stacks.blockedThreads(logFolder(), occurrence.cluster())
                : List.of();
        return Streams.concat(reproduction.diagnosis().stream(), blocked.stream(), symptoms)
                .toList();
    }

    /** A simulated run leaves only the masked copies of its logs, beside the result. */
    private Path logFolder() {
        Workspace workspace = c.workspace();
        return simulates() ? workspace.caseFolder().resolve(Workspace.NODES) : workspace.file(Workspace.NODES);
    }

    private int stepsAtFirst() {
        return group.occurrence().orElseThrow().script().body().size();
    }

    private SavedFinding.Origin origin() {
        Header header = c.header();
        String hunt = header.isOwn() && !huntId.matches("\\d{3}")
                ? c.repository().shown(header.file().toAbsolutePath()).toString()
                : huntId;
        String release = c.options()
                .targetVersion()
                .or(() -> c.release().lines().findFirst())
                .orElseGet(this::librariesOfDriver);
        return new SavedFinding.Origin(
                hunt,
                c.options().target(header),
                release,
                SecretWords.of(flags()).masked(),
                source().getFileName().toString());
    }

    /** Beside a binary, the libraries are only those of its client. */
    private String librariesOfDriver() {
        return c.options()
                .driver()
                .filter(_ -> c.options().binary().isEmpty())
                .filter(file -> Files.isRegularFile(file) && !DriverFiles.isYaml(file))
                .map(file -> Directives.of(file).libraries().stream()
                        .filter(library -> !PLUMBING.matcher(library).lookingAt())
                        .collect(Collectors.joining(", ")))
                .orElse("");
    }

    private SavedFinding.Sighting sighting(Occurrence occurrence) {
        Result.Failure failure = occurrence.finding().failure();
        return new SavedFinding.Sighting(
                occurrence.cluster(),
                occurrence.finding().check(),
                failure.expected(),
                failure.counterexample(),
                occurrence.story(),
                !occurrence.cluster().equals(group.cluster()),
                withoutProbes);
    }

    private boolean simulates() {
        return new ReplayFlags(flags()).simulates();
    }

    private void writeSource(Script script, Rate rate) {
        String steps = script.steps().stream()
                .map(step -> "\n                        " + literal(step))
                .collect(Collectors.joining(","));
        String replay = String.join(
                "\n                .",
                "hunt.Replay.on(" + literal(c.options().target(c.header())) + ")",
                "foundBy(" + literal(huntId) + ")" + (simulates() ? ".inSimulation()" : ""),
                "reproduced(" + rate.failures() + ", " + rate.attempts() + ")",
                "steps(" + steps + ")",
                "of");
        String hunt = Unchecked.orElse("", () -> TextFile.typed(c.header().file()));
        CaseSource.wrapBody(SecretCopies.maskSource(hunt), replay)
                .ifPresent(
                        text -> ResultFile.keep(source(), withHeader(text, rate).getBytes(UTF_8)));
    }

    private static String literal(Object value) {
        return Json.line(value.toString());
    }

    private String withHeader(String text, Rate rate) {
        // javac reads a backslash and a u as an escape, also in a comment
        String command = command(Path.of(source().getFileName().toString()))
                .replace("\\", "\\\\")
                .replaceAll("\\R", " ");
        String description = "//DESCRIPTION Replays a finding: " + group.title().replace("\\", "/") + "; " + rate
                + ".\n// Run it: " + command;
        return text.replaceAll("(?m)^// Run it: .*\\R", "")
                .replaceFirst("(?m)^//DESCRIPTION.*", Matcher.quoteReplacement(description))
                .replaceFirst("(?m)^//TIMEOUT .*", "//TIMEOUT " + SavedFinding.REPLAY_SECONDS)
                .replaceAll("(?m)^//(TAGS|LONG|GATE)\\b.*\\R", "")
                .replace(
                        "//DEPS ../lib/Casebook.java",
                        "//DEPS " + Repository.COORDINATES + c.repository().version());
    }

    private List<String> flags() {
        return new ReplayFlags(c.options().flagsGiven())
                .without(FLAGS_OF_THE_SEARCH)
                .without(SimulationOptions.FLAGS.stream()
                        .filter(flag -> !flag.equals("--pass-env"))
                        .toList())
                .words();
    }

    private String command(Path file) {
        return FailureText.again(
                CommandText.script("run_all.java") + " " + CommandText.quoted(file.toString()), 0, flags());
    }

    /** The steps, the cause, and the command that replays them. */
    String announcement(Reproduction reproduction) {
        return Stream.of(reproduction.shortSummary(stepsAtFirst()), causeOf(reproduction), List.of(instructions()))
                .flatMap(List::stream)
                .collect(Collectors.joining("\n    "));
    }

    /** A user's case may name files beside itself, so its copy has to go there. */
    String instructions() {
        Repository repository = c.repository();
        if (!Files.exists(source()))
            return "replay it: "
                    + c.again("--schedule", repository.shown(schedule()).toString());
        if (!c.header().isOwn()) return "the finding as a case: " + command(repository.shown(source()));
        Path beside = repository.shown(c.header().file().toAbsolutePath().resolveSibling(source().getFileName()));
        return "the finding as a case: cp "
                + CommandText.quoted(repository.shown(source()).toString()) + " "
                + CommandText.quoted(beside.toString()) + " && " + command(beside);
    }
}
