package runner.report;

import hunt.finding.FindingFile;
import hunt.finding.ReplayFlags;
import hunt.finding.SavedFinding;
import hunt.finding.SavedState;
import hunt.simulated.site.SavedRun;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Header;
import kit.Repository;
import kit.text.Json;
import kit.text.MaskedFiles;
import runner.CaseOutcome;

/** Writes the report of a finding, and beside it an archive that replays it from any folder. */
record FindingArchive(CaseOutcome outcome, SavedFinding finding, String buildVersion) {
    void write() throws IOException {
        SavedFinding portable = portable();
        Path file = outcome.folder().resolve(finding.name() + ".zip");
        try (var zip = FileSystems.newFileSystem(
                file, Map.of("create", true, "useTempFile", true, "enablePosixFileAttributes", true))) {
            var contents = new ArchiveContents(zip);
            String report;
            try {
                fill(contents);
            } finally {
                report = new FindingReport(outcome, portable, buildVersion).markdown(contents.buildCommands());
                MaskedFiles.write(outcome.folder().resolve(finding.name() + ".md"), report);
            }
            Files.write(zip.getPath("finding.json"), Json.indented(portable));
            if (!contents.buildCommands().isEmpty())
                Files.write(zip.getPath(SavedFinding.BUILD_SCRIPT), contents.buildCommands());
            Path run = SavedRun.fileIn(zip.getPath("/"), finding.sighting().cluster());
            if (Files.exists(run))
                Files.write(
                        run,
                        Json.indented(SavedRun.read(SavedRun.fileIn(
                                        outcome.folder(), finding.sighting().cluster()))
                                .withArguments(FindingArchive::portable)));
            MaskedFiles.write(zip.getPath("README.md"), report + FindingReport.contents(contents.listing()));
        }
    }

    private void fill(ArchiveContents contents) throws IOException {
        SavedFinding.Origin origin = finding.origin();
        if (outcome.file().header().filter(Header::isOwn).isPresent())
            contents.addWithInputs(outcome.file().file());
        Optional<String> driver = new ReplayFlags(origin.flags()).value("--driver");
        if (driver.isPresent()) contents.addWithInputs(Path.of(driver.get()));
        contents.addSource(Repository.find().folder().resolve(origin.ledger()), origin.ledger(), "the ledger");
        Path foundCase = outcome.folder().resolve(origin.foundCase());
        contents.addSource(foundCase, foundCase.getFileName(), "the case that replays the finding");
        Path schedule = FindingFile.scheduleOf(finding, outcome.folder());
        contents.addSource(schedule, schedule.getFileName(), "the steps of the finding");
        Path state =
                SavedState.of(outcome.folder(), finding.sighting().cluster()).folder();
        for (Path top : SavedFinding.filesOf(finding.sighting().cluster(), outcome.folder())) {
            if (top.equals(state)) contents.addState(top, outcome.folder());
            else contents.addEvidence(top, outcome.folder());
        }
    }

    /** The same finding, with paths inside the archive. */
    private SavedFinding portable() {
        SavedFinding.Origin origin = finding.origin();
        return finding.from(new SavedFinding.Origin(
                nameOf(origin.hunt()),
                origin.target(),
                origin.release(),
                portable(origin.flags()),
                origin.foundCase()));
    }

    /** The first word may be a case. */
    private static List<String> portable(List<String> arguments) {
        List<String> words = new ArrayList<>(new ReplayFlags(arguments)
                .map("--driver", FindingArchive::nameOf)
                .map("--binary", path -> Path.of(path).toAbsolutePath().toString())
                .words());
        if (!words.isEmpty()) words.set(0, nameOf(words.getFirst()));
        return words;
    }

    private static String nameOf(String path) {
        return Path.of(path).getFileName().toString();
    }
}
