package systems.pond;

import java.util.List;
import java.util.Optional;
import kit.NumberRange;
import kit.Options;
import kit.Repository;
import kit.TestedSystem;
import picocli.CommandLine.Option;

/** A kind of server that is nothing but this folder. */
public final class ThisSystem implements TestedSystem {
    /** Its own option. */
    public static final class Depth {
        @Option(names = "--depth", paramLabel = "METRES", description = "how deep the pond is")
        public int metres = 1;
    }

    @Override
    public String kind() {
        return "pond";
    }

    @Override
    public NumberRange numbers() {
        return new NumberRange(801, 802);
    }

    @Override
    public List<String> targets(Repository repository) {
        return List.of(REFERENCE, "lake");
    }

    @Override
    public boolean hasVersions(String target) {
        return target.equals("lake");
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
