package hunt.keys;

import driver.KeyValueServer.Client;
import history.linear.History;
import java.time.Duration;
import java.util.OptionalLong;
import workload.Connector;

/** How the {@link KeyWorkload} reaches a store. Many threads use it at once. */
public interface KeyAccess {
    /** The timeout of a request, before {@code --time-scale}. The workload runner enforces it. */
    Duration TIMEOUT = Connector.DEFAULT_TIMEOUT;

    @FunctionalInterface
    interface Request<A> {
        A send(Client client) throws Exception;
    }

    /** Sends one request to one node. Any exception but {@link driver.NotTaken} leaves its outcome unknown. */
    <A> A ask(int node, Request<A> request) throws Exception;

    /** Lends clients to the workload runner. The default suits clients without state, which threads can share. */
    default Connector<Client> connector() {
        return new Connector<>() {
            @Override
            public Client connect(int node) throws Exception {
                return ask(node, client -> client);
            }

            @Override
            public void close(Client client) {
                // it is shared
            }
        };
    }

    /** The number of writers that keep it busy. */
    default int saturatingClients() {
        return 24;
    }

    /** Whether its clients have this optional operation, unless they throw an UnsupportedOperationException. */
    default boolean mayOffer(KeyOperation operation) {
        return true;
    }

    /** How much the node has applied, if it says so. */
    default OptionalLong applied(int node) {
        return OptionalLong.empty();
    }

    /** Rewrites a history for a store that promises less than linearizability. */
    default History relax(History history) {
        return history;
    }
}
