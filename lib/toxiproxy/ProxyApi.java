package toxiproxy;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kit.NoWitness;
import kit.Unchecked;

/**
 * Commands the proxies of a Toxiproxy or of this JVM, found by host and port of their {@link ToxiproxyServer}. A
 * command that fails is a {@link NoWitness}.
 */
public final class ProxyApi implements AutoCloseable {
    private final ProxyCommands proxies;

    public ProxyApi(String host, int port) {
        proxies = EmbeddedToxiproxy.at(port).orElseGet(() -> new RemoteProxies(host, port));
    }

    /** Creates all of them; an existing one of the same name and another address is replaced. */
    public void populate(List<ProxySpec> wanted) {
        command("create proxies", () -> proxies.populate(wanted));
    }

    /** All proxies of the server with their toxics. */
    public Map<String, ProxySpec> proxies() {
        return call("read proxies", proxies::proxies);
    }

    /** Listens again. */
    public void enable(String proxy) {
        command("enable " + proxy, () -> proxies.enable(proxy));
    }

    /** Closes its listener and all its connections. */
    public void disable(String proxy) {
        command("disable " + proxy, () -> proxies.disable(proxy));
    }

    public void delete(String proxy) {
        command("delete " + proxy, () -> proxies.delete(proxy));
    }

    /** Acts on the connections that are open, too. */
    public void add(String proxy, ToxicSpec toxic) {
        command("add " + toxic + " to " + proxy, () -> proxies.add(proxy, toxic));
    }

    public void remove(String proxy, String toxic) {
        command("remove " + toxic + " from " + proxy, () -> proxies.remove(proxy, toxic));
    }

    /** Enables every proxy of the server and removes every toxic. */
    public void reset() {
        command("reset", proxies::reset);
    }

    private static void command(String what, Runnable command) {
        call(what, () -> {
            command.run();
            return true;
        });
    }

    private static <T> T call(String what, Supplier<T> call) {
        return Unchecked.reword(
                RuntimeException.class, call::get, e -> new NoWitness("toxiproxy: " + what + ": " + e.getMessage(), e));
    }

    @Override
    public void close() {
        proxies.disconnect();
    }
}
