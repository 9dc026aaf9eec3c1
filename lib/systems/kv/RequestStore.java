package systems.kv;

import hunt.keys.KeyAccess;
import hunt.keys.KeyOperation;
import java.util.OptionalLong;

/** The {@link Request requests} of any driver, for the clients of a hunt. */
record RequestStore(Driver driver) implements KeyAccess {
    @Override
    public <A> A ask(int node, KeyAccess.Request<A> request) throws Exception {
        return request.send(new RequestClient(driver, node));
    }

    @Override
    public boolean mayOffer(KeyOperation operation) {
        return driver.capabilities()
                .contains(operation == KeyOperation.BATCH ? Capability.BATCH : Capability.PER_NODE_READ);
    }

    @Override
    public OptionalLong applied(int node) {
        return driver.status(node).applied();
    }
}
