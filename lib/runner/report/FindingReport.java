package runner.report;

import static runner.report.SummaryMarkdown.fenced;
import static runner.report.SummaryMarkdown.inline;

import hunt.finding.ReplayFlags;
import hunt.finding.SavedFinding;
import hunt.finding.SavedState;
import hunt.finding.Story;
import hunt.simulated.site.SavedRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import kit.cli.FailureText;
import org.apache.commons.lang3.StringUtils;
import runner.CaseOutcome;
import runner.FirstScreen;

/** The Markdown of a finding, for the tracker of the server's maintainers. */
record FindingReport(CaseOutcome outcome, SavedFinding finding, String buildVersion) {
    private static final int MAX_RELEASE_CHARS = 60;
    private static final String LIVE_STEPS =
            "\nClients run during these steps. Each round ends by undoing its faults and checking the data. ";
    private static final String RECORDED_STEPS = "\nEach round opens the store, and one caller takes its steps. The"
            + " state after its crash is computed from the recorded file calls. ";

    String markdown(List<String> buildCommands) {
        SavedFinding.Sighting sighting = finding.sighting();
        String release = StringUtils.defaultIfEmpty(finding.origin().release(), "not known");
        boolean unconfirmed = sighting.withoutProbes().isUnconfirmed();
        var screen = new FirstScreen(outcome, finding);
        List<String> cause = finding.recipe().cause();
        return (unconfirmed ? "# Unconfirmed: " : "# ")
                + inline(subject() + ": " + screen.title())
                + "\n\nRelease: " + inline(release) + ". Nodes: "
                + finding.recipe().nodes() + ". Check: " + inline(screen.check()) + ". Found by "
                + inline(SummaryMarkdown.platform(buildVersion)) + ".\n"
                + paragraph(sighting.withoutProbes().explanation())
                + (unconfirmed ? "\n## Observed under probes\n\n" : "\n## Broken guarantee\n\n") + guarantee(screen)
                + fenced(sighting.counterexample())
                + "\n## To reproduce\n"
                + fenced(String.join("\n", finding.recipe().summary()))
                + "\nRun `" + screen.replayCommand() + "`. The archive has no binaries; where the hunt ran, replay `"
                + finding.name() + ".json` with yours.\n"
                + (cause.isEmpty() ? "" : "\n## Cause\n" + fenced(String.join("\n", cause)))
                + (isCrashState() ? "" : timeline())
                + "\n## Details\n"
                + (isCrashState() ? RECORDED_STEPS : LIVE_STEPS)
                + finding.recipe().diskModel() + "\n\nAll settings:\n" + fenced(settings())
                + "\nTo replay it by hand, unpack the archive, and run there:\n"
                + fenced(buildCommands.stream().map(line -> line + "\n").collect(Collectors.joining()) + command())
                + (isCrashState() ? savedState() : "")
                + simulation()
                + files();
    }

    private boolean isCrashState() {
        return finding.sighting().story().equals(Story.OF_CRASH_STATE);
    }

    private String timeline() {
        Story story = finding.sighting().story();
        return "\n## What happened\n\n" + new SequenceDiagram(story).asMermaid() + "\nTimes are those of the logs ("
                + inline(story.zone())
                + "). Log lines are shown if healthy rounds lacked them, or if they tell of a snapshot.\n"
                + fenced(String.join("\n", story.lines()));
    }

    private String simulation() {
        if (!new ReplayFlags(finding.origin().flags()).simulates()) return "";
        Path run = SavedRun.fileIn(outcome.folder(), finding.sighting().cluster());
        String saved = "";
        if (Files.exists(run))
            saved = " `" + run.getFileName() + "` is the saved run"
                    + (SavedRun.read(run).repeated()
                            ? ", which `casebook replay` repeats exactly where the hunt ran."
                            : ". No second run has had the same trace, so its replay may differ.");
        return "\nThe unmodified server ran in a deterministic simulation, and all times are virtual. That command"
                + " tries the steps many times, with other delays and orders of threads."
                + saved + "\n";
    }

    private String savedState() {
        Path folder = SavedState.of(Path.of(""), finding.sighting().cluster()).folder();
        return "\n`%s` has the files that the crash left, and the calls before it. `casebook replay %s` opens a copy.\n"
                .formatted(folder, folder);
    }

    /** The section that only the archive's own README has. */
    static String contents(String listing) {
        return "\n## Contents\n\nTo add or exclude files, use `archive` in a YAML driver, or `//ARCHIVE` in Java.\n\n"
                + Shown.clean(listing).indent(4);
    }

    /** The name of a user's driver may say nothing about the product. */
    private String subject() {
        String release = StringUtils.abbreviate(finding.origin().release(), MAX_RELEASE_CHARS);
        return finding.origin().target() + (release.isEmpty() ? "" : " (" + release + ")");
    }

    private static String paragraph(String text) {
        return text.isEmpty() ? "" : "\n" + text + "\n";
    }

    private static String guarantee(FirstScreen screen) {
        return inline(screen.expectation()) + "\n"
                + screen.guarantees().stream()
                        .map(clause -> "\n> " + clause + "\n")
                        .collect(Collectors.joining());
    }

    private String settings() {
        List<String> steps = finding.recipe().steps();
        String ofServer = steps.stream()
                .filter(step -> step.startsWith("settings "))
                .map(step -> step.substring(step.indexOf(' ')))
                .collect(Collectors.joining());
        return "settings" + ofServer + "\n"
                + steps.reversed().stream()
                        .filter(step -> step.startsWith("round"))
                        .findFirst()
                        .orElse("");
    }

    private String command() {
        return FailureText.again(
                "casebook " + finding.origin().foundCase(), 0, finding.origin().flags());
    }

    private String files() {
        String image = "data/" + finding.sighting().cluster() + "-" + SavedFinding.CRASH_IMAGE;
        return (Files.exists(outcome.folder().resolve(image))
                        ? "\n`" + image
                                + "` is the data folder as it was before the last restart. Open a copy of it to repeat"
                                + " that recovery.\n"
                        : "")
                + "\n"
                + "The archive has the driver, the logs, the history and the data; its `README.md` lists them."
                + " Known secrets are masked, and a file that masking would damage is left out.\n";
    }
}
