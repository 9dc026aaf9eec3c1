package fault;

import cluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A node ends in good order and comes back as another release, with the same data. Witnesses: what it says that it runs, before and after.
 *
 * @param line by which it is started from now on
 * @param limit after which it is killed
 * @param runs asks the node what it runs
 * @param answers whether it answers a request; asked after its start
 */
public record ReleaseChange(
        Node node, List<String> line, Duration limit, Supplier<String> runs, BooleanSupplier answers)
        implements NodeEnd {
    /** A server may tell it later than it answers. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @Override
    public String name() {
        return "another release";
    }

    @Override
    public Witness inject() {
        String before = runs.get();
        Witness ended = new Stop(node, limit, answers).inject();
        node.becomes(line);
        return new Witness("it ran " + before + "; " + ended.effect(), () -> {
            String back = ended.undoing().get();
            return "it runs "
                    + Witness.of(
                            node.id() + " runs another release than " + before, LIMIT, runs, now -> !now.equals(before))
                    + "; " + back;
        });
    }
}
