package systems.own;

import driver.AnyClient;
import java.util.Map;
import workload.Connector;

/** Lends a driver's clients to the workload runner. They outlive a round, since a session may be slow to open. */
record PooledConnector<C extends AnyClient>(Map<Integer, Clients<C>> pools) implements Connector<C> {
    @Override
    public C connect(int node) throws Exception {
        return pools.get(node).borrow();
    }

    @Override
    public C connectForBacklog(int node) throws Exception {
        return pools.get(node).connected();
    }

    @Override
    public boolean isOpen(C client) {
        return client.isConnected();
    }

    @Override
    public boolean reuse(int node, C client) {
        pools.get(node).giveBack(client);
        return true;
    }

    @Override
    public void close(C client) throws Exception {
        pools.values().forEach(pool -> pool.forget(client));
        client.close();
    }
}
