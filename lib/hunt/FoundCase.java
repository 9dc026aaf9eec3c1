package hunt;

import static java.nio.charset.StandardCharsets.UTF_8;

import compile.CaseSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import kit.Case;
import kit.Repository;
import kit.TextFile;
import kit.Unchecked;
import kit.cli.CommandText;
import kit.cli.FailureText;
import kit.text.Json;
import kit.text.ResultFile;
import search.FaultSchedule;

/** Writes a finding as a schedule, and as a copy of the hunting case that replays it. */
record FoundCase(Case c, Findings.Group group, int number, HuntMemory memory) {
    private static final Set<String> FLAGS_OF_THE_SEARCH =
            Set.of("--minutes", "--shrink-minutes", "--faults", "--choose", "--seed", "--corpus");
    private static final Set<String> SWITCHES_OF_THE_SEARCH = Set.of("--keep-going", "--no-corpus", "--blind");

    private Path schedule() {
        return c.workspace().file(number == 1 ? "schedule.json" : "schedule-" + number + ".json");
    }

    private Path source() {
        String check = group.first().check().replaceFirst(".*/", "").replaceAll("\\W", "_");
        return c.workspace().file("found_" + check + (number == 1 ? "" : "_" + number) + ".java");
    }

    /** The rate says how often the script reproduced the finding; it is empty if that was not measured. */
    void write(Script script, String rate) {
        memory.keep(group, script);
        new FaultSchedule(c.seed(), group.nodes(), script.steps()).write(schedule(), List.of());
        String steps = script.steps().stream()
                .map(step -> "\n                        " + literal(step))
                .collect(Collectors.joining(","));
        String replay =
                "hunt.Replay.on(%s)\n                .attempts(%d)\n                .steps(%s)\n                .of"
                        .formatted(literal(c.options().target(c.header())), Reproducer.ATTEMPTS, steps);
        CaseSource.wrapBody(Unchecked.orElse("", () -> TextFile.typed(c.header().file())), replay)
                .ifPresent(
                        text -> ResultFile.keep(source(), withHeader(text, rate).getBytes(UTF_8)));
    }

    private static String literal(Object value) {
        return Json.line(value.toString());
    }

    private String withHeader(String text, String rate) {
        // javac reads a backslash and a u as an escape, also in a comment
        String command = command(Path.of(source().getFileName().toString()))
                .replace("\\", "\\\\")
                .replaceAll("\\R", " ");
        String description = "//DESCRIPTION Replays a finding: " + group.title().replace("\\", "/")
                + (rate.isEmpty() ? "" : "; " + rate) + ".\n// Run it: " + command;
        return text.replaceFirst("(?m)^//DESCRIPTION.*", Matcher.quoteReplacement(description))
                .replaceAll("(?m)^//(TAGS|LONG|GATE)\\b.*\\R", "")
                .replace(
                        "//DEPS ../lib/Casebook.java",
                        "//DEPS " + Repository.COORDINATES + c.repository().version());
    }

    private String command(Path file) {
        List<String> flags = new ArrayList<>();
        for (Iterator<String> given = c.options().flagsGiven().iterator(); given.hasNext(); ) {
            String word = given.next();
            if (FLAGS_OF_THE_SEARCH.contains(word)) given.next();
            else if (!SWITCHES_OF_THE_SEARCH.contains(word)) flags.add(word);
        }
        return FailureText.again(
                CommandText.script("run_all.java") + " " + CommandText.quoted(file.toString()), 0, flags);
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
