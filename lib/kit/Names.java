package kit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kit.Awkward.Bucket;
import kit.Awkward.Kind;
import kit.Awkward.Name;

/**
 * The names that one case uses, drawn from {@link Awkward} by its seed. A case says {@code photos/kept} and gets, say, {@code photos/a+b}; its next
 * name in {@code photos/} is the twin, {@code photos/a b}. What is drawn depends on the order of the first calls, so that names are drawn before threads begin.
 *
 * <p>A kind of name has checks of its own in a case that judges nothing else. Where the target's ledger says that it fails there, no other case
 * draws it: one known flaw would turn them red as well, and hide what they are about. Once the row is gone the kind is back.
 */
public final class Names {
    private final List<Kind> kinds;
    private final boolean twinFirst;
    private final Map<String, String> drawn = new LinkedHashMap<>();
    /** Of each folder the pair whose second name is still to come. */
    private final Map<String, Pair> open = new HashMap<>();

    private final Consumer<String> log;
    private int pairs;

    private record Pair(Kind kind, String at) {}

    /** Paths and keys. @param judges the cases that judge kinds of names, by their numbers */
    public static Names of(Case c, String... judges) {
        List<Name> flawed =
                Stream.of(Name.values()).filter(kind -> fails(c, kind, judges)).toList();
        return new Names(
                c.seed(),
                Stream.of(Name.values()).filter(kind -> flawed.stream().noneMatch(flaw -> flaw.isIn(kind))),
                c.trail()::note);
    }

    /** Buckets of S3. */
    public static Names buckets(Case c, String judge) {
        return new Names(c.seed(), Stream.of(Bucket.values()).filter(kind -> !fails(c, kind, judge)), c.trail()::note);
    }

    private static boolean fails(Case c, Kind kind, String... judges) {
        return Stream.of(judges)
                .anyMatch(judge -> c.ledger().rows().stream()
                        .anyMatch(row -> row.check().startsWith(judge + "/" + kind.id() + ".")));
    }

    Names(long seed, Stream<? extends Kind> usable, Consumer<String> log) {
        var random = new Random(seed); // not that of the case: who draws a name more changes nothing else
        kinds = new ArrayList<>(usable.toList());
        Collections.shuffle(kinds, random);
        twinFirst = random.nextBoolean();
        this.log = log;
    }

    /** The name behind a plain one, always the same: all up to its last slash stays as it is. */
    public synchronized String of(String plain) {
        String known = drawn.get(plain);
        if (known != null) return known;
        String folder = plain.substring(0, plain.lastIndexOf('/') + 1);
        String name = next(folder);
        while (drawn.containsValue(name)) name = next(folder);
        drawn.put(plain, name);
        log.accept("\"" + plain + "\" is called \"" + name + "\"");
        return name;
    }

    private String next(String folder) {
        Pair half = open.remove(folder);
        if (half != null) return twinFirst ? half.kind.after(half.at) : half.kind.twinAfter(half.at);
        int round = pairs / kinds.size();
        var pair = new Pair(kinds.get(pairs++ % kinds.size()), round == 0 ? folder : folder + round + "-");
        open.put(folder, pair);
        return twinFirst ? pair.kind.twinAfter(pair.at) : pair.kind.after(pair.at);
    }

    /**
     * One of endlessly many for who looks for a name with a property, such as the slot that it falls into.
     *
     * @param before the names that were found so far: every second one is below the one before it
     * @param number tells the candidates apart
     */
    public String candidate(String prefix, List<String> before, int number) {
        return before.size() % 2 == 1
                ? before.getLast() + "/" + number
                : kinds.get(before.size() / 2 % kinds.size()).after(prefix + number);
    }
}
