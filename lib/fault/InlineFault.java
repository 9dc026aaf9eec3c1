package fault;

import java.util.function.Supplier;

/** A fault that its user assembles from lambdas. Its watch begins when it is made. Internal. */
public record InlineFault(String name, String target, Impact watch, Supplier<Witness> injection) implements Fault {
    @Override
    public Witness inject() {
        return injection.get();
    }
}
