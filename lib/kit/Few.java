package kit;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The first of many, for whoever reads a message. */
public final class Few {
    private static final int SHOWN = 10;

    private Few() {}

    /** As texts, and how many more there are; nothing of nothing. */
    public static List<String> of(Collection<?> all) {
        Stream<String> more = all.size() > SHOWN ? Stream.of("and " + (all.size() - SHOWN) + " more") : Stream.empty();
        return Stream.concat(all.stream().limit(SHOWN).map(String::valueOf), more)
                .toList();
    }
}
