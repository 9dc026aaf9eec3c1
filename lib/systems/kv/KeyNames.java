package systems.kv;

import java.util.HashSet;
import java.util.Set;
import kit.Case;
import kit.Names;

/** What the keys of one case are called: the first ones by names that bite, those of a long load as they are. */
final class KeyNames {
    /** The case that judges names alone. */
    private static final String JUDGE = "222";
    /** Each kind of name and its twin come at least once. */
    private static final int BITING = 64;

    private final String prefix;
    private final Names names;
    /** Plain names of these. */
    private final Set<String> biting = new HashSet<>();

    KeyNames(Case c) {
        prefix = "k" + c.header().id();
        names = Names.of(c, JUDGE);
    }

    /** Always the same for a plain name. */
    synchronized String of(String plain) {
        if (biting.size() < BITING) biting.add(plain);
        return biting.contains(plain) ? names.of(prefix + "/" + plain) : prefix + "-" + plain;
    }
}
