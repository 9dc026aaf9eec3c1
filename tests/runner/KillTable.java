package runner;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kit.SeededDefect;
import kit.UsageError;
import kit.text.ResultFile;

/** Which check noticed which defect, which checks were ever red, and what is left over by name. Kept in a file, so that a proof that was broken off can go on. */
final class KillTable {
    private static final Pattern SHARED = Pattern.compile("\\d{3}/(cluster|[rk]\\d+)\\..*");
    private static final ObjectMapper JSON = new ObjectMapper().setVisibility(PropertyAccessor.FIELD, Visibility.ANY).setVisibility(PropertyAccessor.GETTER, Visibility.NONE).setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE);
    private final Path file;
    private final Seen seen;
    private final List<SeededDefect> unowned = new ArrayList<>();

    /** The findings of the trials so far. */
    private static final class Seen {
        private final Set<String> evaluated = new TreeSet<>();
        /** The checks that were red under each defect; under the empty name, those that need none. */
        private final Map<String, Set<String>> redUnder = new TreeMap<>();
        private final Set<String> notPassing = new TreeSet<>();
        private final Set<String> casesRun = new TreeSet<>();
        private final Set<String> casesTampered = new TreeSet<>();
        private final Map<String, Noticed> defects = new TreeMap<>();
    }

    /** @param killer empty for one that survived */
    private record Noticed(String clause, String killer, String text) {
        boolean survived() { return killer.isEmpty(); }
    }

    private KillTable(Path file, Seen seen) {
        this.file = file;
        this.seen = seen;
    }

    /** An empty table that will be kept in the file. */
    static KillTable fresh(Path file) { return new KillTable(file, new Seen()); }

    /** The table as the file has it; an empty one if there is none. */
    static KillTable resumed(Path file) {
        try {
            return Files.exists(file) ? new KillTable(file, JSON.readValue(file.toFile(), Seen.class)) : fresh(file);
        } catch (IOException e) {
            throw new UsageError(file + " is damaged or from another version; begin anew without " + Proof.RESUME);
        }
    }

    /** A case as it is: its checks are those that must be seen red. */
    synchronized void evaluated(Trial.Outcome plain) {
        seen.evaluated.addAll(plain.checks());
        seen.casesRun.add(plain.trial().file().id());
        if (plain.verdict().good()) add(plain); // a server of others may do what is only recommended against
        else seen.notPassing.add(plain.trial().file().name());
        save();
    }

    synchronized boolean hasRun(CaseFile f) { return seen.casesRun.contains(f.id()); }

    /** A trial without a defect. */
    synchronized void add(Trial.Outcome trial) { add("", trial); }

    private void add(String defect, Trial.Outcome trial) {
        seen.redUnder.computeIfAbsent(defect, _ -> new TreeSet<>()).addAll(trial.red());
        seen.redUnder.computeIfAbsent("", _ -> new TreeSet<>()).addAll(trial.known());
    }

    /** All ways of tampering with this case that were due are done. */
    synchronized void tampered(CaseFile f) {
        seen.casesTampered.add(f.id());
        save();
    }

    synchronized boolean hasTampered(CaseFile f) { return seen.casesTampered.contains(f.id()); }

    /** @param trials all that ran under the defect; a survivor is listed with their verdicts, as SKIP proves nothing */
    synchronized void defect(SeededDefect defect, List<Trial.Outcome> trials) {
        trials.forEach(trial -> add(NoticedBy.key(defect), trial));
        String killer = trials.stream().filter(Trial.Outcome::noticed).map(t -> t.killer()).findFirst().orElse("");
        List<String> verdicts = trials.stream().map(t -> t.trial().file().id() + " " + t.verdict()).toList();
        seen.defects.put(NoticedBy.key(defect), new Noticed(defect.clause(), killer, defect.text() + " " + verdicts));
        save();
    }

    synchronized boolean has(SeededDefect defect) { return seen.defects.containsKey(NoticedBy.key(defect)); }

    /** A defect whose clause no case judges yet. */
    synchronized void unowned(SeededDefect defect) { unowned.add(defect); }

    synchronized String line(SeededDefect defect) {
        Noticed noticed = seen.defects.get(NoticedBy.key(defect));
        return "%-40s clause %-6s %s".formatted(defect.name(), defect.clause(),
            noticed.survived() ? "SURVIVED: " + noticed.text() : noticed.killer());
    }

    /** How many defects were noticed, and the names of the others. */
    synchronized List<String> kills() {
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add("Defects noticed: " + (seen.defects.size() - survivors()) + " of " + seen.defects.size());
        seen.defects.forEach((name, d) -> { if (d.survived()) lines.add("  survived: " + name + " (clause " + d.clause() + "): " + d.text()); });
        seen.notPassing.forEach(name -> lines.add("  does not pass as it is: " + name));
        return lines;
    }

    synchronized boolean allNoticed() { return survivors() == 0 && seen.notPassing.isEmpty() && !seen.defects.isEmpty(); }

    synchronized List<String> lines() {
        List<String> lines = kills();
        if (!unowned.isEmpty()) lines.add("Defects of clauses that no case judges yet: " + unowned.size() + ": " + String.join(", ", unowned.stream().map(SeededDefect::name).toList()));
        lines.add("Checks seen red: " + (seen.evaluated.size() - neverRed().size()) + " of " + seen.evaluated.size());
        neverRed().forEach(id -> lines.add("  never red: " + id));
        spare().forEach(name -> lines.add("  no check needs: " + name));
        return lines;
    }

    /** Defects that can go together, and every check of this proof was still red once. The narrowest go first. */
    private List<String> spare() {
        Map<String, Set<String>> kept = new TreeMap<>(seen.redUnder);
        List<String> names = seen.defects.keySet().stream().filter(name -> !seen.defects.get(name).survived())
            .sorted(Comparator.comparing(name -> kept.get(name).size())).toList();
        for (String name : names) {
            Set<String> its = kept.remove(name);
            if (!red(kept).containsAll(its)) kept.put(name, its);
        }
        return names.stream().filter(name -> !kept.containsKey(name)).sorted().toList();
    }

    private static Set<String> red(Map<String, Set<String>> under) {
        return under.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    synchronized String closing() {
        int failed = survivors() + neverRed().size() + seen.notPassing.size();
        int passed = seen.defects.size() + seen.evaluated.size() - survivors() - neverRed().size();
        return passed + " passed, " + failed + " failed" + (unowned.isEmpty() ? "" : ", " + unowned.size() + " skipped");
    }

    synchronized boolean good() { return survivors() == 0 && neverRed().isEmpty() && seen.notPassing.isEmpty() && !seen.evaluated.isEmpty(); }

    private int survivors() { return (int) seen.defects.values().stream().filter(Noticed::survived).count(); }

    /** Checks of one case, those of the kit excepted, that were never red. */
    synchronized List<String> neverRed(String caseId) { return neverRed().stream().filter(id -> id.startsWith(caseId + "/") && !isShared(id)).toList(); }

    private static boolean isShared(String id) { return SHARED.matcher(id).matches(); }

    /** What the kit checks in every case, such as the rules of a history, is one check: it need be red in one case. */
    private List<String> neverRed() {
        Set<String> red = red(seen.redUnder);
        return seen.evaluated.stream().filter(id -> !red.contains(id))
            .filter(id -> !isShared(id) || red.stream().noneMatch(other -> other.endsWith(id.substring(3)))).toList();
    }

    /** Whole or not at all: a proof may end at any moment. */
    private void save() {
        try {
            ResultFile.replace(file, JSON.writeValueAsBytes(seen));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep the table of the proof: " + e.getMessage(), e);
        }
    }
}
