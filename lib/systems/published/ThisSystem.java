package systems.published;

import java.util.List;
import kit.Options;
import kit.TestedSystem;

/** Bugs that releases of known servers had. Each case starts the releases that it is about. */
public final class ThisSystem extends TestedSystem {
    public ThisSystem() {
        super("published bug", 521, 549);
        targets = List.of(); // a case without its two releases proves nothing
    }

    @Override
    public String target(Options options) {
        return "releases";
    }
}
