package runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kit.SeededDefect;
import kit.TextFile;
import kit.Unchecked;
import kit.text.ResultFile;

/** The case that last noticed each planted defect, in lines of system, defect and case. A proof tries it first. */
final class NoticedBy {
    private final Path file;
    private final Map<String, String> cases = new TreeMap<>();

    NoticedBy(Path file) {
        this.file = file;
        if (Files.exists(file))
            for (String line : Unchecked.get(() -> TextFile.lines(file))) {
                int gap = line.lastIndexOf(' ');
                if (gap > 0) cases.put(line.substring(0, gap), line.substring(gap + 1));
            }
    }

    /** Two systems may have defects of the same name. */
    static String key(SeededDefect defect) {
        return defect.system() + " " + defect.name();
    }

    /** The case that noticed it comes first, and the others keep their order. */
    synchronized List<CaseFile> order(SeededDefect defect, List<CaseFile> all) {
        return all.stream()
                .sorted(Comparator.comparing(f -> !f.id().equals(cases.get(key(defect)))))
                .toList();
    }

    /** A defect that survived keeps its line: its case may not have been selected. */
    synchronized void add(SeededDefect defect, Trial.Outcome outcome) {
        if (!outcome.noticed()) return;
        cases.put(key(defect), outcome.trial().file().id());
        String lines = cases.entrySet().stream()
                .map(row -> row.getKey() + " " + row.getValue() + "\n")
                .collect(Collectors.joining());
        ResultFile.tryReplace(file, lines.getBytes(UTF_8));
    }
}
