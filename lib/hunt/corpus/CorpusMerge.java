package hunt.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Unchecked;
import kit.UsageError;
import kit.text.OwnFile;
import kit.text.ResultFile;
import org.apache.commons.lang3.StringUtils;

/** Merges the corpora of shards into one, and reports on it (docs/reference/corpus.md#many-machines). */
public record CorpusMerge(Path root, PrintStream out, PrintStream err) {
    private static final String HEADING = "# Hunts\n\nCorpora merged: ";

    /** Returns the exit code: 1 if a finding is unreadable, or still seen and in no ledger. */
    public int run(List<Path> sources) {
        List<Corpus> parts = sources.stream()
                .flatMap(source -> partsBelow(source).stream())
                .map(this::open)
                .toList();
        OwnFile.require(root.resolve("report.md"), HEADING, "--corpus");
        Unchecked.run("cannot write the corpus " + root, () -> {
            for (Corpus shard : parts) {
                open(root.resolve(Corpus.FORMAT).resolve(shard.folder().getFileName()))
                        .add(shard.explored(), shard.findings());
            }
        });
        List<Corpus> merged = partsOf(root).map(this::open).toList();
        String report = HEADING + parts.size() + ".\n"
                + merged.stream().map(CorpusMerge::section).collect(Collectors.joining());
        Unchecked.run(
                "cannot write the report", () -> ResultFile.replace(root.resolve("report.md"), report.getBytes(UTF_8)));
        out.print(report);
        if (Stream.concat(parts.stream(), merged.stream()).anyMatch(Corpus::hasDamagedFinding)) return 1;
        return merged.stream().flatMap(corpus -> corpus.findings().stream()).anyMatch(KeptFinding::failsMerge) ? 1 : 0;
    }

    private Corpus open(Path part) {
        return new Corpus(part, err::println);
    }

    /** The source is a corpus, or a folder of them. */
    private static List<Path> partsBelow(Path source) {
        List<Path> parts = Stream.concat(Stream.of(source), Leftovers.entries(source).stream())
                .flatMap(CorpusMerge::partsOf)
                .toList();
        if (parts.isEmpty())
            throw new UsageError("merge " + source + ": no corpus in this folder or directly below it");
        return parts;
    }

    private static Stream<Path> partsOf(Path corpus) {
        return Leftovers.entries(corpus.resolve(Corpus.FORMAT)).stream()
                .filter(Files::isDirectory)
                .sorted();
    }

    private static String section(Corpus corpus) {
        var text = new StringBuilder("\n## `" + corpus.folder().getFileName() + "`\n\n");
        new TreeMap<>(corpus.explored().features())
                .forEach((signal, names) -> text.append(code(signal + ": " + names.size())));
        List<KeptFinding> findings = corpus.findings().stream()
                .sorted(Comparator.comparing(KeptFinding::status).thenComparing(KeptFinding::title))
                .toList();
        text.append(code("findings: " + findings.size()));
        for (KeptFinding finding : findings) {
            text.append("\n### ")
                    .append(StringUtils.capitalize(finding.label()))
                    .append("\n\n");
            text.append(code(finding.title() + "\nlast seen " + Instant.ofEpochMilli(finding.seenAt())));
            finding.origin().files().forEach(file -> text.append(code("with " + file)));
            if (finding.simulated()) text.append(code("with --simulate"));
            if (finding.failsMerge())
                text.append(code(finding.counterexample() + "\nsteps: " + String.join("; ", finding.steps())));
        }
        return text.toString();
    }

    /** A server's text stays text in Markdown. */
    private static String code(String text) {
        return text.indent(4);
    }
}
