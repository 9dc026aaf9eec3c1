package systems.products.etcd;

import hunt.keys.KeyAccess;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import kit.Case;
import search.Choices;

/** The clients of a hunt on etcd. They use gRPC, since the JSON gateway costs the server most of its throughput. */
final class EtcdAccess implements KeyAccess {
    private static final int SATURATING_CLIENTS = 192;

    private final Map<Integer, EtcdClient> clients = new HashMap<>();

    EtcdAccess(Case c, Choices choices, Collection<Integer> nodes, IntFunction<String> address) {
        boolean countsWrites =
                choices.choose("versions", "mod_revision", "version").equals("version");
        boolean inTransactions =
                choices.choose("requests", "plain", "plain", "txn").equals("txn");
        for (int node : nodes)
            clients.put(
                    node,
                    new EtcdClient(c.closeAtEnd(EtcdChannel.to(address.apply(node))), countsWrites, inTransactions));
    }

    @Override
    public <A> A ask(int node, KeyAccess.Request<A> request) throws Exception {
        return request.send(clients.get(node));
    }

    @Override
    public int saturatingClients() {
        return SATURATING_CLIENTS;
    }
}
