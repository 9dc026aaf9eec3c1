package crash.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import crash.report.FindingFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kit.Case;
import kit.Repository;
import kit.Unchecked;
import kit.cli.CommandText;
import kit.cli.FailureText;
import kit.text.Json;
import kit.text.ResultFile;
import kit.text.SecretWords;

/** Saves the means to repeat a finding. A check in Java cannot be saved: its own test is the case. */
record Reproducers(Case c, Settings settings, List<String> command) {
    /** The file in a finding's folder that becomes {@code $PRINTED}. */
    static final String PRINTED = "printed";

    private static final Duration TIME_BESIDE_SEARCH = Duration.ofMinutes(15);

    /** Completes a finding's folder, and prints the command that checks it again. */
    void saveOutput(Path finding, Printed printed) {
        Unchecked.run("cannot save the output", () -> printed.write(finding.resolve(PRINTED)));
        if (settings.javaCheck.isPresent()) return;
        write(
                finding.resolve(FindingFolder.FOUND_CASE),
                "Checks a saved crash state.",
                "replay(c.header().file().toAbsolutePath().getParent())");
        c.announce("check this state again: " + replayCommand(finding));
    }

    void saveCase() {
        if (settings.javaCheck.isPresent()) return;
        Path file = c.workspace().file(FindingFolder.FOUND_CASE);
        for (int i = 2; Files.exists(file); i++) file = c.workspace().file("found_crash_" + i + ".java");
        write(file, "Records a command afresh, and checks its crash states.", "run(" + literals(command) + ")");
        c.announce("the finding as a case, which records afresh: "
                + replayCommand(file, "--seed", String.valueOf(c.seed())));
    }

    /** It may change the directory, since a run writes below the current one, which must stay out of the copy. */
    private String replayCommand(Path finding, String... flags) {
        String run = FailureText.again(
                CommandText.command("replay " + CommandText.quoted(finding.toString())), 0, List.of(flags));
        boolean writesIntoFolder = c.repository().isElsewhere()
                && settings.folder.contains(c.repository().runs());
        return writesIntoFolder
                ? "(cd " + CommandText.quoted(c.workspace().caseFolder().toString()) + " && " + run + ")"
                : run;
    }

    private void write(Path file, String description, String lastCall) {
        String source = """
            ///usr/bin/env jbang "$0" "$@" ; exit $?
            //DESCRIPTION %s
            //JAVA 25+
            //RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
            //MAIN FoundCrash
            //DEPS %s
            //SYSTEM service
            //TIMEOUT %d

            import crash.CrashTest;
            import java.nio.file.Path;
            import java.time.Duration;
            import kit.Case;

            class FoundCrash {
                static void main(String[] args) {
                    Case.run(args, FoundCrash::check);
                }

                static void check(Case c) {
                    %s;
                }
            }
            """.formatted(
                        description,
                        Repository.COORDINATES + c.repository().version(),
                        settings.longestSearch()
                                .multipliedBy(2)
                                .plus(TIME_BESIDE_SEARCH)
                                .toSeconds(),
                        String.join("\n                .", calls(lastCall)));
        ResultFile.keep(file, source.getBytes(UTF_8));
    }

    /** The data folder of a failed case moves beside its result. */
    private Path lastingFolder() {
        Path folder = settings.folder.path();
        Path data = c.workspace().dataFolder();
        return folder.startsWith(data) ? c.workspace().file("data").resolve(data.relativize(folder)) : folder;
    }

    private List<String> calls(String last) {
        List<String> calls = new ArrayList<>();
        calls.add("CrashTest.of(c, Path.of(" + literals(List.of(lastingFolder().toString())) + "))");
        settings.recovery.ifPresent(line -> calls.add("recover(" + shellLine(line) + ")"));
        calls.add("check(" + shellLine(settings.shellCheck.orElseThrow()) + ")");
        if (!settings.faults.equals(Settings.ALL_FAULTS)) calls.add("faults(" + literals(settings.faults) + ")");
        if (!settings.disk.equals(Settings.DEFAULT_DISK)) calls.add("disk(" + Json.line(settings.disk) + ")");
        settings.checkTimeout.ifPresent(
                limit -> calls.add("checkTimeout(Duration.ofMillis(" + limit.toMillis() + "L))"));
        if (!settings.allowed.isEmpty()) calls.add("allow(" + literals(settings.allowed) + ")");
        settings.states.ifPresent(count -> calls.add("states(" + count + ")"));
        if (settings.jobs > 1) calls.add("jobs(" + settings.jobs + ")");
        calls.add("timeLimit(Duration.ofSeconds("
                + Math.max(1, settings.longestSearch().toSeconds()) + "))");
        calls.add(last);
        return calls;
    }

    private static String literals(List<String> words) {
        return String.join(", ", expressions(words));
    }

    private static String shellLine(String line) {
        return expressions(List.of("-c", line)).getLast();
    }

    /** The saved case reads each secret from a variable. */
    private static List<String> expressions(List<String> words) {
        return SecretWords.of(words).withVariables(Json::line, name -> "c.options().secret(\"" + name + "\")", " + ");
    }
}
