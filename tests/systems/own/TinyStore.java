package systems.own;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A key-value store, or a log, as a beginner writes it, a node per process: node 1 leads, copies each write to those that answer, and passes its state to one that
 * comes back. By its flaw it does one thing wrong.
 *
 * <pre>TinyStore id flaw clientPort 1=host:port 2=host:port …</pre>
 */
public final class TinyStore {
    private static final int LEADER = 1;
    private static final int PATIENCE_MS = 300;
    private final Map<String, String> values = new ConcurrentHashMap<>();
    private final Map<String, String> before = new ConcurrentHashMap<>();
    private final Map<Integer, String> peers = new TreeMap<>();
    private final int id;
    private final String flaw;
    private final Set<Integer> away = ConcurrentHashMap.newKeySet();
    private long applied;
    private boolean formed;

    private TinyStore(int id, String flaw) {
        this.id = id;
        this.flaw = flaw;
    }

    public static void main(String[] args) throws IOException {
        var store = new TinyStore(Integer.parseInt(args[0]), args[1]);
        if (store.flaw.equals("ends")) throw new IllegalStateException("no licence");
        for (int i = 3; i < args.length; i++)
            store.peers.put(Integer.parseInt(args[i].split("=")[0]), args[i].split("=")[1]);
        String own = store.peers.get(store.id);
        Thread.startVirtualThread(() -> store.serve(own.split(":")[0], Integer.parseInt(own.split(":")[1])));
        if (store.id != LEADER) store.join(store.ask(LEADER, "ALL"));
        store.serve("127.0.0.1", Integer.parseInt(args[2]));
    }

    private void serve(String host, int port) {
        try (var door = new ServerSocket(port, 50, InetAddress.getByName(host))) {
            while (true) {
                Socket client = door.accept();
                Thread.startVirtualThread(() -> talk(client));
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void talk(Socket client) {
        try (client;
                var in = new BufferedReader(new InputStreamReader(client.getInputStream()))) {
            for (String line = in.readLine(); line != null; line = in.readLine())
                client.getOutputStream().write((answer(line) + "\n").getBytes());
        } catch (IOException e) {
            // the client is gone
        }
    }

    private String answer(String line) {
        String[] words = line.split(" ", 3);
        formed |= words[0].equals("FORM");
        if (flaw.equals("to-be-formed") && !formed) return "ERROR no cluster yet";
        return switch (words[0]) {
            case "TELL" -> (flaw.equals("no-leader") ? 0 : LEADER) + " " + (flaw.equals("applied-stays") ? 7 : applied);
            case "COPY" ->
                flaw.equals("loses")
                        ? "OK"
                        : apply(words[1], flaw.equals("skips-a-key") && words[1].equals("skipped") ? "-" : words[2]);
            case "ALL" ->
                String.join(
                        ",",
                        values.entrySet().stream()
                                .map(e -> e.getKey() + " " + e.getValue())
                                .toList());
            case "FORM" -> "OK";
            case "GET" -> (flaw.equals("reads-lag") ? before : values).getOrDefault(words[1], "-");
            default -> id == LEADER ? lead(words) : ask(LEADER, line);
        };
    }

    /** A value of one dash is none. */
    private synchronized String apply(String key, String value) {
        applied++;
        before.put(key, values.getOrDefault(key, "-"));
        if (value.equals("-")) return values.remove(key) == null ? "NONE" : "OK";
        values.put(key, value);
        return "OK";
    }

    private synchronized String append(String log, String record) {
        int place = 0;
        while (values.containsKey(log + "@" + place)) place++;
        lead(new String[] {"SET", log + "@" + place, record});
        return "" + place;
    }

    private String lead(String[] words) {
        if (words[0].equals("APPEND")) return append(words[1], words[2]);
        String value = words[0].equals("SET") ? words[2] : "-";
        String said = apply(words[1], value);
        for (int peer : peers.keySet()) {
            boolean missed =
                    peer != id && ask(peer, "COPY " + words[1] + " " + value).startsWith("ERROR");
            if (missed && flaw.equals("elects-after-a-cut") && away.add(peer)) said = "ERROR an election runs";
        }
        return said;
    }

    private String ask(int peer, String line) {
        String address = peers.get(peer);
        try (var to = new Socket(address.split(":")[0], Integer.parseInt(address.split(":")[1]))) {
            to.setSoTimeout(PATIENCE_MS);
            to.getOutputStream().write((line + "\n").getBytes());
            String said = new BufferedReader(new InputStreamReader(to.getInputStream())).readLine();
            return said == null ? "ERROR nobody answers" : said;
        } catch (IOException e) {
            return "ERROR " + e.getMessage();
        }
    }

    /** One that comes back finds the others formed. */
    private void join(String all) {
        formed = !all.startsWith("ERROR");
        load(all);
    }

    private void load(String all) {
        for (String pair : all.split(","))
            if (pair.contains(" ") && !pair.startsWith("ERROR")) apply(pair.split(" ")[0], pair.split(" ")[1]);
    }
}
