package deploy.remote;

import java.util.Collection;
import kit.ChildProcess.Said;
import kit.Skipped;
import links.Impairment;
import links.Link;

/**
 * Slows links down by tc. Each slowed link has a class of its own, into which the packet filter sorts its packets; all
 * other packets pass by. Cases share the root of a device; one with queueing rules of its owner is left alone.
 */
record Shaping(HostedNode node, String device, String id) {
    private static final String HANDLE = "ca5e:";
    private static final int UNLIMITED_KBPS = 1_000_000;

    /** A class on the device by which a node reaches a peer. @param name of the case's table and the link */
    static Shaping of(HostedNode node, HostedNode peer, String name) {
        String route = node.host.run(node.inNetwork() + "ip -o route get " + peer.ip);
        return new Shaping(node, route.replaceFirst("(?s).* dev (\\S+).*", "$1"), classOf(name));
    }

    static String classOf(String name) {
        return HANDLE + Integer.toHexString(name.hashCode() & 0xffff | 0x8000);
    }

    /** Keeps another case from removing the root between the commands of a script. */
    private static String alone(String script) {
        return "(flock 9; " + script + ") 9< /";
    }

    private String tc(String verb) {
        return node.inNetwork() + "tc " + verb + " dev " + device + " ";
    }

    /** Tries the kernel in a namespace of its own, so that nothing is changed. */
    void requireFit(Impairment wanted) {
        String kind = wanted instanceof Impairment.Delay ? "netem" : "htb";
        Said tried = node.host.attempt("$AS_ROOT unshare -n tc qdisc add dev lo root " + kind);
        if (tried.exitCode() != 0)
            throw new Skipped("a slow link needs tc with " + kind + " on " + node.host + ": " + tried.text());
        if (!node.host.run(tc("qdisc show") + "root").matches("(?s)qdisc \\S+ (0:|" + HANDLE + ").*"))
            throw new Skipped(device + " of " + node + " has queueing rules, which a slow link would replace");
    }

    /** The script that removes the class, and the root with the last one. */
    String removal() {
        return alone(tc("class del") + "classid " + id + "; ! " + tc("qdisc show") + "| grep -q " + HANDLE + " || "
                + tc("class show") + "| grep -q 'htb " + HANDLE + "' || " + tc("qdisc del") + "root");
    }

    /** Adds the class of a link. Its rate holds in both directions, its delay for what the opening side sends. */
    void add(Link link, Collection<Impairment> impairments) {
        int rate = UNLIMITED_KBPS, delay = 0, jitter = 0;
        for (Impairment impairment : impairments) {
            if (impairment instanceof Impairment.Throttle(int most)) rate = Math.min(rate, most);
            if (impairment instanceof Impairment.Delay(int ms, int more)
                    && link.from().equals("" + node.number)) {
                delay += ms;
                jitter += more;
            }
        }
        node.host.onUndo(tc("class") + id, removal());
        node.host.run(alone(tc("qdisc add") + "root handle " + HANDLE + " htb; " + tc("class add") + "parent " + HANDLE
                + " classid " + id + " htb rate " + rate + "kbps"));
        if (delay > 0) node.host.run(tc("qdisc add") + "parent %s netem delay %dms %dms".formatted(id, delay, jitter));
    }

    /** Whether the class has sent or holds a packet. */
    boolean carries() {
        return node.host.run(tc("-s class show") + "classid " + id).matches("(?s).*(Sent|backlog) [1-9].*");
    }
}
