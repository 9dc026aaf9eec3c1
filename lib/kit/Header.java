package kit;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.cli.CommandText;
import kit.cli.SystemNames;

/**
 * What a case says of itself before it is compiled: the leading comment lines of its file (docs/reference/case-api.md#the-header).
 *
 * @param number    of a case of the collection; 0 for one of the user's own that has none
 * @param weight    lanes that the case keeps busy; 0 if it mostly waits, {@link #ALONE} if nothing may disturb it
 * @param memoryMib what its servers need together, in MiB; 0 for next to nothing
 * @param longBecause why it takes more than a minute; empty where it does not
 * @param misspelt  a sentence for each line that does nothing, and was meant to
 */
public record Header(Path file, int number, String name, String description, String mainClass, String system,
                     List<String> needs, Optional<String> gate, List<String> tags, List<Integer> clauses,
                     List<String> deps, Optional<Integer> timeoutSeconds, int weight, int memoryMib, Optional<String> longBecause,
                     List<String> misspelt) {
    public static final int ALONE = Integer.MAX_VALUE;

    /** A header that cannot be read; the message names the file and the line that is missing or wrong. */
    public static final class Broken extends RuntimeException {
        Broken(Path file, String what) { super(file.getFileName() + ": " + what); }
    }

    private static final Pattern NUMBERED = Pattern.compile("(\\d{3})_.*");
    private static final Pattern CLASS = Pattern.compile("(?:public |final )*class (\\w+).*");
    private static final Pattern LINE = Pattern.compile("//([A-Z_]+)\\s+(.*)");
    private static final Pattern NEARLY = Pattern.compile("//\\s*([A-Z_]{3,}+)(?![a-z-]).*");
    /** What the runner reads and JBang does not: no other program tells a mistake in one of these. */
    private static final List<String> OWN = List.of("SYSTEM", "NEEDS", "GATE", "TAGS", "CLAUSES", "TIMEOUT", "WEIGHT",
        "MEMORY_MIB", "LONG");

    public static Header of(Path file) { return parse(file, lines(file)); }

    /** The header of a case whose body a host supplies. The file gives it a name and a place, and need not exist. */
    public static Header withoutSource(Path file, String description, String system, long timeoutSeconds) {
        return parse(file, List.of("//DESCRIPTION " + description, "//MAIN Hosted", "//DEPS ../lib/Casebook.java",
            "//SYSTEM " + system, "//TIMEOUT " + timeoutSeconds));
    }

    /** Whether this is the script with this class; one that runs cases, such as the tests, has another. */
    static boolean names(Path file, String mainClass) {
        List<String> lines = lines(file);
        return keys(lines).getOrDefault("MAIN", firstClass(lines)).contains(mainClass);
    }

    private static List<String> firstClass(List<String> lines) {
        return lines.stream().map(CLASS::matcher).filter(Matcher::matches).map(it -> it.group(1)).limit(1).toList();
    }

    /** The name of a case in results and folders: that of its file, in letters, digits and underscores. */
    public static String nameOf(Path file) {
        return file.getFileName().toString().replaceFirst("\\.java$", "").replaceAll("\\W", "_");
    }

    private static List<String> lines(Path file) {
        try {
            if (TextFile.isMarked(file)) throw new Broken(file, "begins with a byte-order mark, which the compiler refuses: save it as UTF-8 without one");
            return TextFile.typed(file).lines().toList();
        } catch (FileSystemException e) {
            throw new Broken(file, "cannot be read: " + e);
        } catch (IOException e) {
            throw new Broken(file, e.getMessage());
        }
    }

    /** Reads the header of {@code file} from its lines; stops at the first line that is no comment. */
    public static Header parse(Path file, List<String> lines) {
        String name = nameOf(file);
        Map<String, List<String>> keys = keys(lines);
        keys.putIfAbsent("DESCRIPTION", List.of("A case without a //DESCRIPTION."));
        keys.computeIfAbsent("MAIN", _ -> firstClass(lines));
        keys.computeIfAbsent("SYSTEM", _ -> List.of(TestedSystems.usedBy(lines)));
        String main = one(file, keys, "MAIN");
        if (!main.matches("[A-Za-z]\\w*")) throw new Broken(file, "//MAIN " + main + " is not a class name");
        if (keys.getOrDefault("DEPS", List.of()).stream().noneMatch(Header::isKit))
            throw new Broken(file, "no line //DEPS ../lib/Casebook.java");
        int number = NUMBERED.matcher(name).matches() ? Integer.parseInt(name.substring(0, name.indexOf('_'))) : 0;
        Optional<String> gate = Optional.of(String.join(" ", words(keys, "GATE"))).filter(line -> !line.isEmpty());
        return new Header(file, number, name, one(file, keys, "DESCRIPTION"), main,
            SystemNames.folder(one(file, keys, "SYSTEM")), words(keys, "NEEDS"), gate, words(keys, "TAGS"),
            List.copyOf(judged(file, keys).keySet()), keys.getOrDefault("DEPS", List.of()),
            numbers(file, keys, "TIMEOUT").stream().findFirst(), weight(file, keys), numbers(file, keys, "MEMORY_MIB").stream().findFirst().orElse(0),
            keys.getOrDefault("LONG", List.of()).stream().findFirst(),
            head(lines).stream().flatMap(line -> misspelt(line).stream()).toList());
    }

    private static int weight(Path file, Map<String, List<String>> keys) {
        if (words(keys, "WEIGHT").equals(List.of("alone"))) return ALONE;
        int lanes = numbers(file, keys, "WEIGHT").stream().findFirst().orElse(1);
        if (lanes < 0) throw new Broken(file, "//WEIGHT " + lanes + " is neither a number of lanes nor 'alone'");
        return lanes;
    }

    /** Lines for whoever starts it: that it takes long, and which of its own lines do nothing. */
    public Optional<String> warning() {
        var all = Stream.concat(longBecause.map(why -> "may take over a minute: " + why).stream(), misspelt.stream());
        return all.map(line -> "    " + line).reduce((one, other) -> one + "\n" + other);
    }

    /** Whether this is the kit, as a line {@code //DEPS} names it. */
    public static boolean isKit(String library) {
        return library.matches("(.*/)?lib/Casebook\\.java") || library.startsWith(Repository.COORDINATES);
    }

    /** Whether it is a case of the user's, outside the collection: one without a number, or on the installed kit. */
    public boolean isOwn() {
        return !NUMBERED.matcher(name).matches() || deps.stream().anyMatch(it -> it.startsWith(Repository.COORDINATES));
    }

    /** As it is written everywhere: the number in three digits, or the whole name of one's own case, whose number may be one of the collection's. */
    public String id() { return isOwn() ? name : "%03d".formatted(number); }

    /** The checks that judge each clause, as {@code //CLAUSES} names them; none where it has the number alone. Reads the file. */
    public Map<Integer, List<String>> judged() { return judged(file, keys(lines(file))); }

    private static Map<Integer, List<String>> judged(Path file, Map<String, List<String>> keys) {
        Map<Integer, List<String>> judged = new LinkedHashMap<>();
        List<String> checks = null;
        for (String word : words(keys, "CLAUSES")) {
            if (word.matches("\\d{1,9}")) checks = judged.computeIfAbsent(Integer.valueOf(word), k -> new ArrayList<>());
            else if (checks != null && (word.contains(".") || word.contains("*"))) checks.add(word);
            else throw new Broken(file, "//CLAUSES " + word + " is neither a clause number nor a check that follows one");
        }
        return judged;
    }

    private static List<String> head(List<String> lines) {
        return lines.stream().takeWhile(line -> line.isBlank() || line.startsWith("//")).toList();
    }

    private static Map<String, List<String>> keys(List<String> lines) {
        Map<String, List<String>> keys = new LinkedHashMap<>();
        for (String line : head(lines)) {
            var m = LINE.matcher(line);
            if (m.matches()) keys.computeIfAbsent(m.group(1), k -> new ArrayList<>()).add(m.group(2).strip());
        }
        return keys;
    }

    /** Short words are near to others, such as DATE, so that only an S may be wrong there. */
    private static Optional<String> misspelt(String line) {
        var m = NEARLY.matcher(line);
        if (!m.matches() || OWN.stream().anyMatch(own -> line.startsWith("//" + own + " "))) return Optional.empty();
        String word = m.group(1).replaceFirst("S$", "");
        Predicate<String> meant = own -> own.startsWith(word)
            || CommandText.edits(word, own.replaceFirst("S$", "")) <= (own.length() < 6 ? 0 : 2);
        return OWN.stream().filter(meant).findFirst()
            .map(own -> "'" + line.strip() + "' does nothing: write //" + own + " and its value, or leave the line out");
    }

    private static String one(Path file, Map<String, List<String>> keys, String key) {
        List<String> values = keys.getOrDefault(key, List.of());
        if (values.isEmpty()) throw new Broken(file, "no line //" + key);
        if (values.size() > 1) throw new Broken(file, "more than one line //" + key);
        return values.getFirst();
    }

    private static List<String> words(Map<String, List<String>> keys, String key) {
        return keys.getOrDefault(key, List.of()).stream().flatMap(v -> Pattern.compile("[\\s,]+").splitAsStream(v)).toList();
    }

    private static List<Integer> numbers(Path file, Map<String, List<String>> keys, String key) {
        return Unchecked.reword(NumberFormatException.class,
            () -> words(keys, key).stream().map(Integer::valueOf).toList(),
            e -> new Broken(file, "//" + key + " has a value that is not a number: " + e.getMessage()));
    }
}
