package runner.report;

import hunt.finding.ReplayFlags;
import hunt.finding.SavedFinding;
import hunt.finding.SavedState;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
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
        UnaryOperator<String> name = path -> Path.of(path).getFileName().toString();
        return finding.from(new SavedFinding.Origin(
                name.apply(origin.hunt()),
                origin.target(),
                origin.release(),
                new ReplayFlags(origin.flags())
                        .map("--driver", name)
                        .map("--binary", path -> Path.of(path).toAbsolutePath().toString())
                        .words(),
                origin.foundCase()));
    }
}
