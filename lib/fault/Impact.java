package fault;

import java.util.Optional;

/** Watches whether a fault reaches the server, whose traffic, files or processes may be elsewhere than assumed. */
@FunctionalInterface
public interface Impact {
    /** For a fault whose {@link Witness} is measured on the server itself. */
    Impact CERTAIN = Optional::empty;

    /** Ends the watch. Returns why the server was untouched, with the remedy; empty if the fault hit it. */
    Optional<String> missed();

    /** Whether a miss leaves the server in a state that no real fault causes, so that the case must stop. */
    default boolean missStopsCase() {
        return false;
    }
}
