package common;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The defects planted in this process; none in an honest server.
 *
 * @param <D> all that it can have; each tells its clauses and what it does, with a tab between them
 */
public abstract class Defects<D extends Enum<D>> {
    private final Class<D> all;
    private final Set<D> planted;

    /** @throws IllegalArgumentException naming all known defects when one is unknown */
    protected Defects(Class<D> all, List<String> names) {
        this.all = all;
        planted = EnumSet.noneOf(all);
        for (var name : names) planted.add(byName(name));
    }

    private D byName(String name) {
        for (var defect : all.getEnumConstants()) if (kebab(defect).equals(name)) return defect;
        throw new IllegalArgumentException("unknown defect '" + name + "'; known are:\n" + list());
    }

    private static String kebab(Enum<?> defect) {
        return defect.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean on(D defect) {
        return planted.contains(defect);
    }

    public boolean none() {
        return planted.isEmpty();
    }

    /** A line each: name, clauses, text. */
    public String list() {
        var out = new StringBuilder();
        for (var defect : all.getEnumConstants())
            out.append(kebab(defect)).append('\t').append(defect).append('\n');
        return out.toString();
    }
}
