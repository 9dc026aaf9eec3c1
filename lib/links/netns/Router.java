package links.netns;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.NoWitness;
import kit.Together;
import kit.Unchecked;
import kit.os.Namespaces;
import kit.os.OperatingSystem;

/**
 * The network namespace of this JVM, which routes between the hosts. Healthy traffic stays in the kernel. A direction
 * that has a {@link RouterRule} is routed into a device from which this JVM reads it, and to which it writes it back.
 */
final class Router {
    private static final int TAP_INDEX = 9001;
    private static final String DIVERTED = " pref 100 lookup 100";
    private static Router instance;

    private final List<RouterRule> rules = new CopyOnWriteArrayList<>();
    private final CompletableFuture<PacketSocket> tap;
    private Set<String> diverted = Set.of();

    private Router() {
        if (!Namespaces.isInside() || !ip(List.of("route show")).isEmpty())
            throw new IllegalStateException("this JVM is not in a network namespace of its own");
        set("ip_forward", 1);
        set("conf/all/send_redirects", 0);
        // else a packet for an open connection of a client would skip the routing rules
        set("ip_early_demux", 0);
        // packets that are written back have a source that belongs to another device, or to this namespace
        set("conf/all/accept_local", 1);
        set("conf/all/rp_filter", 0);
        set("conf/default/rp_filter", 0);
        ip(List.of(
                "address add " + Endpoint.CLIENTS.address() + "/32 dev lo",
                "link add tap index " + TAP_INDEX + " type veth peer name divert",
                "link set tap arp off up",
                "link set divert arp off up",
                "route add default dev divert src " + Endpoint.CLIENTS.address() + " table 100",
                // local delivery comes after the rules, so that packets to clients can be diverted, too
                "rule add pref 1000 lookup local",
                "rule delete pref 0"));
        tap = CompletableFuture.supplyAsync(() -> new PacketSocket(TAP_INDEX)); // links native code while nodes start
        tap.thenAccept(socket -> Thread.ofPlatform().daemon().name("router").start(() -> relay(socket)));
    }

    static synchronized Router get() {
        if (instance == null) instance = new Router();
        return instance;
    }

    /** Routes to these hosts from now on. */
    void connect(List<Endpoint> hosts) {
        ip(hosts.stream()
                .flatMap(host -> Stream.of(
                        "link set " + host.device() + " arp off up",
                        "route replace " + host.address() + " dev " + host.device() + " src "
                                + Endpoint.CLIENTS.address()))
                .toList());
    }

    /** The rules are in force when this returns. */
    synchronized void add(List<RouterRule> more) {
        Together.result(tap);
        rules.addAll(more);
        try {
            updateRoutes();
        } catch (RuntimeException e) {
            rules.removeAll(more); // nobody will release them
            throw e;
        }
    }

    synchronized void remove(List<AppliedRule> gone) {
        gone.forEach(AppliedRule::end);
        rules.removeAll(gone);
        updateRoutes();
    }

    private void updateRoutes() {
        Set<String> wanted = rules.stream().map(RouterRule::selector).collect(Collectors.toSet());
        List<String> commands = new ArrayList<>();
        for (String selector : wanted)
            if (!diverted.contains(selector)) commands.add("rule add " + selector + DIVERTED);
        for (String selector : diverted)
            if (!wanted.contains(selector)) commands.add("rule delete " + selector + DIVERTED);
        commands.add("rule show");
        long inKernel =
                ip(commands).lines().filter(line -> line.startsWith("100:")).count();
        diverted = wanted;
        if (inKernel != wanted.size())
            throw new NoWitness("the kernel has " + inKernel + " routing rules in place of " + wanted.size());
    }

    private void relay(PacketSocket socket) {
        while (true)
            socket.receive()
                    .ifPresent(packet -> pass(
                            packet,
                            rules.stream().filter(rule -> rule.matches(packet)).toList()));
    }

    private void pass(Packet packet, List<RouterRule> remaining) {
        if (remaining.isEmpty()) deliver(packet);
        else remaining.getFirst().apply(packet, onward -> pass(onward, remaining.subList(1, remaining.size())));
    }

    void deliver(Packet packet) {
        tap.join().send(packet);
    }

    /** These settings exist once for each network namespace. */
    private static void set(String name, int value) {
        Unchecked.run(
                "cannot set " + name,
                () -> Files.writeString(
                        OperatingSystem.here().kernelSettings().resolve("net/ipv4/" + name), String.valueOf(value)));
    }

    private static String ip(List<String> commands) {
        return Unchecked.get("cannot configure the private network", () -> {
            Process ip = ChildProcess.of(Namespaces.program("ip"), "-batch", "-")
                    .redirectErrorStream(true)
                    .start();
            try (var in = ip.outputWriter(StandardCharsets.UTF_8)) {
                in.write(String.join("\n", commands) + "\n");
            }
            String output = new String(ip.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (ip.waitFor() != 0) throw new IOException(output);
            return output;
        });
    }
}
