package history.transactions;

import java.util.Locale;

/** Levels of isolation, the weakest first. Each promises what the ones before it promise, and more. */
public enum Level {
    /** Nobody writes over what another is still writing (Adya, PL-1). */
    READ_UNCOMMITTED,
    /** Only what was committed is read, and as its writer left it (Adya, PL-2). */
    READ_COMMITTED,
    /** All that a transaction reads is from one moment, and nobody wrote since then what it writes: snapshot isolation, as PostgreSQL has it. */
    REPEATABLE_READ,
    /** As if one transaction came after the other. */
    SERIALIZABLE,
    /** As if each had been done at one moment between its begin and its end. */
    STRICT_SERIALIZABLE;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
