package runner.inputs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kit.DriverFiles;
import kit.FileKinds;
import kit.text.PathPatterns;
import kit.text.SecretCopies;
import org.apache.commons.lang3.StringUtils;
import runner.inputs.Declarations.Mention;
import runner.inputs.Input.Reason;
import runner.inputs.Input.Status;

/** Collects the files that a case or driver needs, by the rule in docs/reference/findings.md#the-archive. */
public final class Inputs {
    private static final long MAX_BYTES = 1 << 20;
    private static final long MAX_LISTED_BYTES = 64 << 20;

    private final Path folder;
    private final PathPatterns patterns;
    private final Map<Path, Input> inputs = new LinkedHashMap<>();
    private final List<String> clientBuilds = new ArrayList<>();

    private Inputs(Path folder, PathPatterns patterns) {
        this.folder = folder;
        this.patterns = patterns;
    }

    public static Inputs of(Path caseOrDriver) throws IOException {
        Path file = caseOrDriver.toAbsolutePath().normalize();
        Declarations declared = Declarations.of(file);
        var found = new Inputs(file.getParent(), new PathPatterns(declared.patterns()));
        for (Path own : declared.ownFiles()) found.add(own, Reason.OWN, false);
        String stem = StringUtils.substringBeforeLast(file.getFileName().toString(), ".");
        found.add(DriverFiles.ledger(file, stem), Reason.OWN, false);
        for (Mention mention : declared.mentions()) found.addNamed(mention);
        for (Path listed : found.patterns.filesIn(found.folder)) found.add(listed, Reason.LISTED, true);
        return found;
    }

    /** The case or driver itself comes first. */
    public List<Input> all() {
        return List.copyOf(inputs.values());
    }

    /** The shell commands that build the named programs from the included files. */
    public List<String> buildCommands() {
        Stream<String> ofProjects = inputs.values().stream()
                .filter(input -> input.reason() == Reason.NAMED)
                .flatMap(program -> Projects.manifestOf(program.path(), this::isIncluded)
                        .flatMap(manifest ->
                                Projects.buildCommand(manifest, program.path(), isMissingBinary(program), folder))
                        .stream());
        return Stream.concat(ofProjects, clientBuilds.stream()).distinct().toList();
    }

    private boolean isMissingBinary(Input program) {
        return program.status() == Status.BINARY && Files.isExecutable(folder.resolve(program.path()));
    }

    private boolean isIncluded(Path path) {
        return inputs.containsKey(path) && inputs.get(path).isIncluded();
    }

    private void addNamed(Mention mention) throws IOException {
        if (mention.word().startsWith("/")) return; // it would not refer to a copy
        Path named = folder.resolve(mention.word()).normalize();
        add(named, Reason.NAMED, mention.underTest());
        boolean isFolder = mention.word().contains("/") && Files.isDirectory(named);
        if (!named.startsWith(folder) || named.equals(folder) || !(isFolder || Files.isRegularFile(named))) return;
        if (named.toString().endsWith(".py")) {
            for (Path module : PythonImports.of(named, folder)) add(module, Reason.IMPORTED, mention.underTest());
        } else if (isFolder || FileKinds.isCode(named) || named.endsWith("go.mod")) {
            // a manifest beside the driver is that of the user's whole repository, which is shared only on request
            Path project = Projects.manifestOf(folder.relativize(named), it -> Files.exists(folder.resolve(it)))
                    .map(Path::getParent)
                    .map(folder::resolve)
                    .orElse(named);
            for (Path source : Projects.sources(project).toList()) add(source, Reason.PROJECT, mention.underTest());
        }
        if (!mention.underTest() && !isFolder) addGoSources(folder.relativize(named));
    }

    /** A client in Go needs no manifest, and its binary may lie anywhere. Further packages may be the server's. */
    private void addGoSources(Path program) throws IOException {
        if (!inputs.containsKey(program) || !isMissingBinary(inputs.get(program))) return;
        List<Path> sources = Projects.goSourcesOf(folder.resolve(program), folder);
        if (sources.stream().map(Path::getParent).distinct().count() != 1) return;
        for (Path source : sources) add(folder.resolve(source), Reason.PROJECT, false);
        if (Projects.manifestOf(program, this::isIncluded).isEmpty())
            clientBuilds.add(Projects.goBuildCommand(program, sources));
    }

    private void add(Path file, Reason reason, boolean underTest) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) return;
        Path path = folder.relativize(file);
        inputs.merge(path, new Input(path, reason, underTest, status(path, reason)), Inputs::merge);
    }

    /** The more direct reason counts. A pattern says nothing about the role of a file that has another reason. */
    private static Input merge(Input first, Input second) {
        if (first.reason() == Reason.OWN || second.reason() == Reason.LISTED) return first;
        Reason reason = first.reason().compareTo(second.reason()) <= 0 ? first.reason() : second.reason();
        return new Input(first.path(), reason, first.underTest() || second.underTest(), first.status());
    }

    private Status status(Path path, Reason reason) throws IOException {
        Path file = folder.resolve(path);
        if (path.startsWith("..")) return Status.OUTSIDE;
        if (inputs.isEmpty()) return Status.INCLUDED; // the case or driver itself
        if (patterns.excludes(path)) return Status.EXCLUDED;
        if (patterns.names(path)) return Files.size(file) > MAX_LISTED_BYTES ? Status.TOO_LARGE : Status.INCLUDED;
        if (!file.toRealPath().startsWith(folder.toRealPath()) && reason != Reason.OWN) return Status.OUTSIDE;
        if (isHidden(path) || SecretCopies.holdsCredentials(path) || SecretCopies.holdsCredentials(file.toRealPath()))
            return Status.CONFIDENTIAL;
        if (SecretCopies.isBinary(file)) return Status.BINARY;
        return Files.size(file) > MAX_BYTES ? Status.TOO_LARGE : Status.INCLUDED;
    }

    private static boolean isHidden(Path path) {
        return ("/" + path).contains("/.");
    }
}
