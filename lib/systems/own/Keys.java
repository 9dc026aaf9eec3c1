package systems.own;

import driver.KeyValueServer.Client;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import kit.Case;
import kit.Patience;
import kit.Unchecked;

/**
 * By which keys a case writes. In a server that runs already they begin with a word of this run alone: what others have there is neither read nor changed, and
 * at the end what the case wrote is deleted.
 */
record Keys(Case c, String prefix, Set<String> written, Collection<Clients<Client>> clients) implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final Duration ALL = Duration.ofSeconds(30);

    /** @param clients at the nodes of a server that runs already; none of one that ends with the case */
    static Keys of(Case c, Collection<Clients<Client>> clients) {
        String prefix = clients.isEmpty()
                ? ""
                : "casebook-" + UUID.randomUUID().toString().substring(0, 8) + "-";
        return new Keys(c, prefix, ConcurrentHashMap.newKeySet(), clients);
    }

    /** As the server knows it. */
    String of(String key) {
        return prefix + key;
    }

    /** As {@link #of(String)}, of one that a value is written to. */
    String written(String key) {
        if (!clients.isEmpty()) written.add(of(key));
        return of(key);
    }

    @Override
    public void close() {
        var patience = Patience.of(ALL);
        written.removeIf(key -> !patience.isOver() && clients.stream().anyMatch(at -> deletes(at, key)));
        if (!written.isEmpty())
            c.note(written.size() + " keys that begin with " + prefix
                    + " are left in the server: it did not take their deletion");
    }

    private static boolean deletes(Clients<Client> at, String key) {
        return Unchecked.orElse(null, () -> at.ask(client -> client.delete(key), LIMIT)) != null;
    }
}
