package systems.engine.model;

/** A broken clause. The message is the counterexample. */
public final class Violation extends RuntimeException {
    private final Clause clause;

    public Violation(Clause clause, String counterexample) {
        super(counterexample);
        this.clause = clause;
    }

    public Clause clause() {
        return clause;
    }
}
