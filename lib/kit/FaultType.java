package kit;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of fault by which a run reports what it tested. */
public enum FaultType {
    KILL("kill"),
    STOP("stop", "interrupt"),
    PAUSE("pause"),
    PARTITION("cut", "one-way cut", "flapping", "reset"),
    SLOW_NETWORK("latency", "bandwidth"),
    POWER_LOSS("power loss"),
    FULL_DISK("full disk"),
    SLOW_DISK("slow disk"),
    CLOCK_SKEW("wrong clock"),
    UPGRADE("another release");

    @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
    private final Set<String> faultNames;

    FaultType(String... faultNames) {
        this.faultNames = Set.of(faultNames);
    }

    /** The label for a fault of this name. Any other fault, such as one of the user's, is a kind of its own. */
    public static String labelOf(String faultName) {
        return Stream.of(values())
                .filter(type -> type.faultNames.contains(faultName))
                .findFirst()
                .map(FaultType::label)
                .orElse(faultName);
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
