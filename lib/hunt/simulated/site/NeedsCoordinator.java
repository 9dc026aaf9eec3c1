package hunt.simulated.site;

/** A case that was simulated as a whole has turned out to hunt. */
public final class NeedsCoordinator extends RuntimeException {}
