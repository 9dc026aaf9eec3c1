package hunt;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.corpus.Corpus;
import hunt.corpus.Explored;
import hunt.corpus.KeptEpisode;
import hunt.corpus.KeptFinding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import kit.Case;
import kit.Options;
import kit.SetupError;
import kit.text.Json;
import kit.text.Secrets;

/** A hunt's use of its corpus (docs/corpus.md). Without one, it remembers nothing. */
final class HuntMemory {
    private final Case c;
    private final Optional<Corpus> corpus;
    private final List<KeptFinding> earlier;
    private final Map<String, String> labels = new LinkedHashMap<>();
    private final List<KeptEpisode> unsaved = new ArrayList<>();
    private boolean warned;

    HuntMemory(Case c, boolean replays) {
        this.c = c;
        corpus = replays ? Optional.empty() : open(c);
        earlier = corpus.map(Corpus::findings).orElse(List.of());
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

    Explored explored() {
        return corpus.map(Corpus::explored).orElse(Explored.NOTHING);
    }

    List<KeptEpisode> episodes() {
        return corpus.map(Corpus::episodes).orElse(List.of());
    }

    /** Current ones first, and then those that have waited longest. */
    List<KeptFinding> earlierFindings() {
        return earlier.stream()
                .sorted(Comparator.comparing((KeptFinding it) -> it.status() == KeptFinding.Status.NO_LONGER_SEEN)
                        .thenComparingLong(KeptFinding::triedAt))
                .toList();
    }

    synchronized void keep(KeptEpisode episode) {
        unsaved.add(episode);
    }

    void keep(Findings.Group group, Script script) {
        String title = Secrets.mask(group.title());
        boolean known = earlier.stream().anyMatch(it -> it.title().equals(title));
        long now = System.currentTimeMillis();
        keep(new KeptFinding(
                title,
                Secrets.mask(group.first().failure().counterexample()),
                script.steps().stream()
                        .map(step -> Secrets.mask(step.toString()))
                        .toList(),
                known ? KeptFinding.Status.KNOWN : KeptFinding.Status.NEW,
                now,
                now));
    }

    void keep(KeptFinding finding) {
        keep(finding, finding.status().label());
    }

    synchronized void keep(KeptFinding finding, String label) {
        if (corpus.isEmpty()) return;
        if (!label.equals(labels.put(finding.title(), label))) c.announce("corpus: " + finding.title() + ": " + label);
        write(Explored.NOTHING, List.of(finding));
    }

    void save(Supplier<Explored> explored) {
        write(corpus.isPresent() ? explored.get() : Explored.NOTHING, List.of());
    }

    /** The hunt is worth more than its corpus, so a failure is only a warning. */
    private synchronized void write(Explored explored, List<KeptFinding> findings) {
        try {
            if (corpus.isPresent()) corpus.get().add(explored, unsaved, findings);
        } catch (IOException | UncheckedIOException | SetupError e) {
            if (!warned) c.announce("corpus: cannot write it: " + e);
            warned = true;
        }
        unsaved.clear();
    }

    Optional<String> summary() {
        return corpus.map(it -> c.repository().shown(it.folder()) + "; episodes "
                + it.episodes().size() + ", findings " + it.findings().size());
    }

    synchronized void addTo(ObjectNode json) {
        if (corpus.isPresent()) json.set("corpus", Json.MAPPER.valueToTree(labels));
    }
}
