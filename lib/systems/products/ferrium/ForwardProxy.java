package systems.products.ferrium;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import links.wire.Wire;

/**
 * The way from one process of a real ferrium-server to the others. All nodes know each other by one address each; so
 * that the links of an ordered pair can be told apart, each process has a forward proxy of its own, and that leads by
 * the destination (docs/contracts/key-value.md#how-ferrium-server-is-run).
 *
 * @param links where to go in place of a node, by the node's own address
 */
record ForwardProxy(Map<String, String> links) implements Wire.Dial {
    /** A tunnel under TLS, else a request with the whole address. */
    private static final Pattern ASKED = Pattern.compile("\\A(?:(CONNECT) |[A-Z]+ http://)([^ /]+)");

    private static final String OPENED = "HTTP/1.1 200 Connection established\r\n\r\n";

    /** Variables by which a process finds it, whatever this JVM was given. Without a wire, null drops them all. */
    static Map<String, String> environment(Optional<Wire> wire) {
        Map<String, String> words = new TreeMap<>();
        for (String name : new String[] {"http_proxy", "https_proxy", "all_proxy", "no_proxy"}) {
            words.put(
                    name,
                    wire.filter(w -> name.startsWith("http"))
                            .map(w -> "http://" + w.address())
                            .orElse(null));
            words.put(name.toUpperCase(Locale.ROOT), words.get(name));
        }
        return words;
    }

    @Override
    public Socket serverOf(Socket process) throws IOException {
        String head = Wire.head(process);
        Matcher asked = ASKED.matcher(head);
        if (!asked.find() || !links.containsKey(asked.group(2))) throw new IOException("no link leads there");
        Socket link = Wire.to(links.get(asked.group(2))).serverOf(process);
        boolean tunnel = asked.group(1) != null;
        byte[] first = (tunnel ? OPENED : head).getBytes(StandardCharsets.ISO_8859_1);
        (tunnel ? process : link).getOutputStream().write(first);
        return link;
    }
}
