package kit;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** What {@code --defect NAME} plants: the clauses that it breaks, or cases by their numbers of three digits, and what goes wrong. */
public record SeededDefect(String system, String name, String clause, String text) {
    /** As the reference server of a system lists it; the letter before the numbers of clauses is left out. */
    public static SeededDefect parse(String system, String line) {
        String[] columns = line.split("\t", 3);
        if (columns.length != 3) throw new IllegalArgumentException("not 'name, clause, text' by tabs: " + line);
        return new SeededDefect(system, columns[0], columns[1].replaceAll("K(\\d)", "$1"), columns[2]);
    }

    /** Those that are the constants of an enum. */
    public static <D extends Enum<D>> List<SeededDefect> of(
            String system, D[] planted, Function<D, String> clause, Function<D, String> text) {
        return Stream.of(planted)
                .map(d -> new SeededDefect(system, flag(d), clause.apply(d), text.apply(d)))
                .toList();
    }

    /** The constants that a command line names. @throws UsageError for a name that none has */
    public static <D extends Enum<D>> List<D> named(Class<D> planted, List<String> names) {
        List<D> all = List.of(planted.getEnumConstants());
        return names.stream()
                .map(name -> all.stream()
                        .filter(d -> flag(d).equals(name))
                        .findFirst()
                        .orElseThrow(() -> new UsageError("--defect " + name + ": choose from "
                                + all.stream().map(SeededDefect::flag).toList())))
                .toList();
    }

    private static String flag(Enum<?> planted) {
        return planted.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
