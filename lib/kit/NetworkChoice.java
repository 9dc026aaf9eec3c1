package kit;

import java.util.Locale;

/** What carries the traffic between local nodes, as {@code --network} chooses it. */
public enum NetworkChoice {
    /** Proxies, and a private network where the server would bypass them. */
    AUTO,
    PRIVATE,
    PROXIES;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
