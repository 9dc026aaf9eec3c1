package runner.report;

import hunt.finding.SavedFinding;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.TextFile;
import kit.text.SecretCopies;
import runner.CaseOutcome;
import runner.Requirements;
import runner.RunResult;

/** A zip file of one failed case, to attach to a bug report: text files only, with secrets masked and no keys. */
final class Attachment {
    private Attachment() {}

    static Path file(CaseOutcome o) {
        boolean found = Files.exists(SavedFinding.fileIn(o.folder(), 1));
        return o.folder().resolve((found ? SavedFinding.nameOf(1) : o.name()) + ".zip");
    }

    /** The findings of a hunt get an archive each instead. */
    static void write(RunResult run, CaseOutcome o) throws IOException {
        List<SavedFinding> findings = SavedFinding.allIn(o.folder());
        String version = run.buildVersion().get();
        for (SavedFinding finding : findings) new FindingArchive(o, finding, version).write();
        if (!findings.isEmpty()) return;
        var alone = new RunResult(
                o.folder(),
                run.startedAt(),
                o.againWithReports(),
                o.result().target(),
                1,
                Requirements.NONE,
                o.result().durationMs(),
                run.interrupted(),
                List.of(o.after(List.of())),
                List.of(),
                run.buildVersion());
        List<Path> files = o.files();
        try (var zip = FileSystems.newFileSystem(file(o), Map.of("create", true))) {
            Files.createDirectories(zip.getPath("nodes"));
            String readme = SummaryMarkdown.bugReport(o, version).stripLeading();
            Files.writeString(zip.getPath("report.html"), HtmlReport.of(alone));
            Path source = zip.getPath(o.name() + ".java");
            if (Files.exists(o.file().file())
                    && SecretCopies.copySource(o.file().file(), source) == SecretCopies.Outcome.LEFT_OUT)
                readme += "\n" + source + " is left out: " + ArchiveContents.UNMASKABLE + ".\n";
            Files.writeString(zip.getPath("README.md"), readme);
            for (Path file : files)
                copy(file, zip.getPath(o.folder().relativize(file).toString()));
        }
    }

    static void copy(Path from, Path to) throws IOException {
        String text = String.join("\n", TextFile.tail(from, LogExcerpt.LOG_BYTES)) + "\n";
        if (text.contains("\0") && !from.toString().endsWith(".log")) return; // binary files cannot be masked
        Files.writeString(
                to, SecretCopies.PRIVATE_KEY.matcher(Shown.clean(text)).replaceAll("***"));
    }
}
