package runner.report;

import compile.incremental.BuildError;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import kit.Leftovers;
import kit.text.SecretCopies;
import kit.text.SecretCopies.Outcome;
import runner.inputs.Input;
import runner.inputs.Inputs;

/** Fills the archive of a finding, and lists what it holds and lacks. */
final class ArchiveContents {
    private static final long MAX_DATA_BYTES = 1L << 30;
    static final String UNMASKABLE = "it holds a secret, and masking would damage it";
    private static final Pattern CONFIGURATION = Pattern.compile(".*\\.(cfg|conf|ini|properties|sh|toml|ya?ml)");

    private final FileSystem zip;
    private final Set<String> listing = new LinkedHashSet<>();
    private final List<String> buildCommands = new ArrayList<>();
    /** The names of files that must stay out, also as copies in the folder of a node. */
    private final List<Path> withheld = new ArrayList<>();

    private long dataBytes;

    ArchiveContents(FileSystem zip) {
        this.zip = zip;
    }

    /** A line for each source, and for each other file that was changed or left out. */
    String listing() {
        return String.join("\n", listing);
    }

    List<String> buildCommands() {
        return buildCommands;
    }

    /** A mistake in the patterns must neither cost the report, nor let an excluded file in. */
    void addWithInputs(Path caseOrDriver) throws IOException {
        Inputs inputs;
        try {
            inputs = Inputs.of(caseOrDriver);
        } catch (IOException | BuildError e) {
            leaveOut(caseOrDriver.getFileName(), "its files cannot be listed: " + e.getMessage());
            return;
        }
        buildCommands.addAll(inputs.buildCommands());
        for (Input input : inputs.all()) {
            if (input.isIncluded())
                addSource(caseOrDriver.resolveSibling(input.path()), input.path(), input.reason().text);
            else leaveOut(input.path(), input.status().text);
            if (input.status().isPrivate()) withheld.add(input.path().getFileName());
        }
    }

    void addSource(Path file, Path name, String reason) throws IOException {
        if (!Files.exists(file)) return;
        Path copy = entry(name);
        Outcome outcome = SecretCopies.copySource(file, copy);
        if (outcome == Outcome.LEFT_OUT) {
            leaveOut(name, UNMASKABLE);
            return;
        }
        String remark = outcome == Outcome.MASKED ? "; secrets are replaced by " + SecretCopies.PLACEHOLDER : "";
        listing.add(name + ": " + reason + remark);
        if (Files.isExecutable(file)) Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** A replay opens a saved crash state, so that only its configuration may be masked. */
    void addState(Path top, Path caseFolder) throws IOException {
        for (Path file : Leftovers.tree(top).toList()) {
            boolean isData = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    && !CONFIGURATION.matcher(file.getFileName().toString()).matches();
            if (!isData || !SecretCopies.holdsSecret(file)) continue;
            leaveOut(caseFolder.relativize(top), UNMASKABLE + " (" + top.relativize(file) + ")");
            return;
        }
        addEvidence(top, caseFolder);
    }

    /** Adds a log, a history or a data folder from the folder of a case. */
    void addEvidence(Path top, Path caseFolder) throws IOException {
        List<Path> files = Leftovers.tree(top).toList();
        long bytes = files.stream().mapToLong(file -> file.toFile().length()).sum();
        if (dataBytes + bytes > MAX_DATA_BYTES) {
            leaveOut(caseFolder.relativize(top), Input.Status.TOO_LARGE.text);
            return;
        }
        dataBytes += bytes;
        listing.add(caseFolder.relativize(top) + ": evidence");
        for (Path file : files) {
            Path name = caseFolder.relativize(file);
            if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) Files.createDirectories(entry(name));
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) addEvidenceFile(file, name);
        }
    }

    /** A history was masked when it was written, and must stay whole. */
    private void addEvidenceFile(Path file, Path name) throws IOException {
        if (name.startsWith("nodes")) Attachment.copy(file, entry(name));
        else if (!name.startsWith("data")) Files.copy(file, entry(name));
        else if (SecretCopies.holdsCredentials(name) || withheld.stream().anyMatch(name::endsWith))
            leaveOut(name, "it may hold credentials, or is excluded");
        else addData(file, name);
    }

    private void addData(Path file, Path name) throws IOException {
        Outcome outcome = SecretCopies.copyData(file, entry(name));
        if (outcome == Outcome.MASKED) listing.add(name + ": secrets are replaced by stars");
        if (outcome == Outcome.LEFT_OUT) leaveOut(name, UNMASKABLE);
    }

    private void leaveOut(Path name, String reason) {
        listing.add(name + ": LEFT OUT, " + reason);
    }

    private Path entry(Path name) throws IOException {
        Path entry = zip.getPath("/", name.toString());
        Files.createDirectories(entry.getParent());
        return entry;
    }
}
