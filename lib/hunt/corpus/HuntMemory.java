package hunt.corpus;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.clusters.Findings;
import hunt.finding.Rate;
import hunt.finding.ReplayFlags;
import hunt.finding.Signature;
import hunt.steps.Script;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.Case;
import kit.Options;
import kit.SetupError;
import kit.Unchecked;
import kit.text.Json;
import kit.text.Secrets;

/** A hunt's use of its corpus (docs/reference/corpus.md). Without one, it remembers nothing. */
public final class HuntMemory {
    private final Case c;
    private final Optional<Corpus> corpus;
    private final List<String> userFiles;
    private final List<KeptFinding> earlier;
    private final Map<String, String> labels = new LinkedHashMap<>();
    private boolean warned;

    public HuntMemory(Case c, boolean replays) {
        this.c = c;
        corpus = replays ? Optional.empty() : open(c);
        Path project = projectOf(c.repository().folder());
        userFiles = Stream.concat(
                        c.options().driver().stream(), Stream.of(c.header().file()))
                .map(file -> file.toAbsolutePath().normalize())
                .filter(file -> Files.exists(file) && !isBundled(file))
                .map(file -> project.relativize(file).toString())
                .toList();
        earlier = corpus.map(Corpus::findings).orElse(List.of()).stream()
                .filter(finding -> isOwn(finding, project) && isOfThisKind(finding))
                .toList();
    }

    /** A miss in real time says nothing about a simulated finding, and the reverse. */
    private boolean isOfThisKind(KeptFinding finding) {
        return finding.simulated() == isSimulated();
    }

    private boolean isSimulated() {
        return new ReplayFlags(c.options().flagsGiven()).simulates();
    }

    private static Path projectOf(Path folder) {
        return Stream.iterate(folder, Objects::nonNull, Path::getParent)
                .filter(it -> Files.exists(it.resolve(".git")))
                .findFirst()
                .orElse(folder);
    }

    private boolean isBundled(Path file) {
        return Stream.of("cases", "drivers").map(c.repository().root()::resolve).anyMatch(file::startsWith);
    }

    /** Drivers and cases in different folders may have one name. A file that is gone was probably moved. */
    private boolean isOwn(KeptFinding finding, Path project) {
        return finding.origin().files().stream()
                .map(project::resolve)
                .filter(Files::exists)
                .allMatch(file -> userFiles.stream()
                        .anyMatch(own -> Unchecked.orElse(false, () -> Files.isSameFile(file, project.resolve(own)))));
    }

    /** A seeded run has to be repeatable, and a planted defect is no finding. */
    private static Optional<Corpus> open(Case c) {
        Options options = c.options();
        boolean ordinary = options.seed().isEmpty()
                && !options.plantsDefects()
                && c.workspace().caseFolder().startsWith(c.repository().runs());
        if (!options.hunt().usesCorpus(ordinary)) return Optional.empty();
        return Optional.of(Corpus.in(
                options.hunt().corpus(c.repository()),
                c.header().name(),
                options.target(c.header()),
                warning -> c.announce("corpus: " + warning)));
    }

    public Explored explored() {
        return corpus.map(Corpus::explored).orElse(Explored.NOTHING);
    }

    /** Current ones first, and then those that have waited longest. */
    public List<KeptFinding> earlierFindings() {
        return earlier.stream()
                .sorted(Comparator.comparing((KeptFinding it) -> it.status() == KeptFinding.Status.NO_LONGER_SEEN)
                        .thenComparingLong(KeptFinding::triedAt))
                .toList();
    }

    public void keep(Findings.Group group, Script script, Rate rate) {
        Signature signature = Signature.of(group.first());
        Optional<KeptFinding> known = earlier.stream()
                .filter(it -> it.signature().recursInAnyBuildAs(signature))
                .findFirst();
        // one of an older release, or of a driver that has moved, keeps its file
        List<String> files = known.filter(it -> it.title().equals(signature.title()))
                .map(it -> it.origin().files())
                .orElse(userFiles);
        long now = System.currentTimeMillis();
        keep(new KeptFinding(
                signature.title(),
                signature,
                new KeptFinding.Origin(
                        files, group.occurrence().orElseThrow().story().nodes().size(), isSimulated()),
                Secrets.mask(group.first().failure().counterexample()),
                script.steps().stream()
                        .map(step -> Secrets.maskIdentifier(step.toString()))
                        .toList(),
                rate,
                0,
                known.isPresent() ? KeptFinding.Status.KNOWN : KeptFinding.Status.NEW,
                false,
                now,
                now));
    }

    public void keep(KeptFinding finding) {
        keep(finding, finding.label());
    }

    public synchronized void keep(KeptFinding finding, String label) {
        if (corpus.isEmpty()) return;
        if (!label.equals(labels.put(finding.title(), label))) c.announce("corpus: " + finding.title() + ": " + label);
        write(Explored.NOTHING, List.of(finding));
    }

    public void save(Supplier<Explored> explored) {
        write(corpus.isPresent() ? explored.get() : Explored.NOTHING, List.of());
    }

    /** The hunt is worth more than its corpus, so a failure is only a warning. */
    private synchronized void write(Explored explored, List<KeptFinding> findings) {
        try {
            if (corpus.isPresent()) corpus.get().add(explored, findings);
        } catch (IOException | UncheckedIOException | SetupError e) {
            if (!warned) c.announce("corpus: cannot write it: " + e);
            warned = true;
        }
    }

    public Optional<String> summary() {
        return corpus.map(it -> c.repository().shown(it.folder()) + "; findings "
                + it.findings().size() + remarkOnOtherKind(it));
    }

    private String remarkOnOtherKind(Corpus kept) {
        long count = kept.findings().stream().filter(it -> !isOfThisKind(it)).count();
        if (count == 0) return "";
        return ", of which " + count + " can be replayed only " + (isSimulated() ? "without" : "with") + " --simulate";
    }

    public synchronized void addTo(ObjectNode json) {
        if (corpus.isPresent()) json.set("corpus", Json.MAPPER.valueToTree(labels));
    }
}
