package workload;

/** Tries an optional operation, and returns whether the driver has it. */
public record Offers<C>(Op<C, ?> op) implements Op.Read<C, Boolean> {
    @Override
    public Boolean send(C connection) throws Exception {
        try {
            op.send(connection);
            return true;
        } catch (UnsupportedOperationException e) {
            return false;
        }
    }
}
