package systems.pond;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import kit.Options;
import kit.TestedSystem;
import picocli.CommandLine.Option;

/** A kind of server that is nothing but this folder. */
public final class ThisSystem extends TestedSystem {
    /** Its own option. */
    public static final class Depth {
        @Option(names = "--depth", paramLabel = "METRES", description = "how deep the pond is")
        public int metres = 1;
    }

    public ThisSystem() {
        super("pond", 801, 802);
        targets = List.of(REFERENCE, "lake");
        versionedTargets = Set.of("lake");
    }

    @Override
    public boolean takesBinary(Options options) {
        return target(options).equals("lake");
    }

    @Override
    public Optional<Object> ownOptions() {
        return Optional.of(new Depth());
    }
}
