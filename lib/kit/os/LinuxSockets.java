package kit.os;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Leftovers;

/** What processes listen on and are connected to, as Linux tells it below /proc. */
record LinuxSockets(Path proc) {
    private static final String ESTABLISHED = "01";
    private static final String TIME_WAIT = "06";
    private static final String CLOSE_WAIT = "08";
    private static final String LISTEN = "0A";
    private static final Pattern SPACES = Pattern.compile("\\s+");

    Set<Integer> listening(long pid) throws IOException {
        return own(pid, LISTEN).map(row -> port(row[1])).collect(Collectors.toCollection(TreeSet::new));
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1), 16);
    }

    Set<Sockets.Connection> connections(long pid) throws IOException {
        return own(pid, ESTABLISHED)
                .map(row -> new Sockets.Connection(port(row[1]), port(row[2])))
                .collect(Collectors.toSet());
    }

    Set<Integer> recentPeerPorts(int port) throws IOException {
        Set<Integer> peers = new TreeSet<>();
        for (String state : List.of(ESTABLISHED, CLOSE_WAIT, TIME_WAIT))
            for (String[] row : rows(proc.resolve("self/net"), state, ":%04X ".formatted(port)))
                peers.add(port(row[1]) == port ? port(row[2]) : port(row[1]));
        return peers;
    }

    /** The listening and established sockets of the network namespace in which a process runs. */
    List<Sockets.Entry> table(long pid) throws IOException {
        List<Sockets.Entry> entries = new ArrayList<>();
        for (String state : List.of(LISTEN, ESTABLISHED))
            for (String[] row : rows(proc.resolve(pid + "/net"), state, ""))
                entries.add(new Sockets.Entry(address(row[1]), address(row[2])));
        return entries;
    }

    /** The kernel prints each four bytes of an address as a number in the machine's order. */
    private static InetSocketAddress address(String text) throws IOException {
        int digits = text.indexOf(':');
        ByteBuffer bytes = ByteBuffer.allocate(digits / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < digits; at += 8) bytes.putInt(Integer.parseUnsignedInt(text, at, at + 8, 16));
        return new InetSocketAddress(InetAddress.getByAddress(bytes.array()), port(text));
    }

    long halfClosed(long pid) throws IOException {
        return own(pid, CLOSE_WAIT).count();
    }

    private Stream<String[]> own(long pid, String state) throws IOException {
        if (!Files.isReadable(proc.resolve(pid + "/fd"))) throw new IOException("its descriptors cannot be read");
        Set<String> open = Set.copyOf(targets(pid));
        if (open.stream().noneMatch(target -> target.startsWith("socket:"))) return Stream.empty();
        return rows(proc.resolve(pid + "/net"), state, "").stream().filter(r -> open.contains("socket:[" + r[9] + "]"));
    }

    int established(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        byte[] ip = InetAddress.getByName(address.substring(0, colon)).getAddress();
        // as the kernel prints it: the address as a little-endian number, of IPv6 its last quarter
        String local = "%02X%02X%02X%02X:%04X"
                .formatted(ip[3], ip[2], ip[1], ip[0], Integer.parseInt(address.substring(colon + 1)));
        return (int) rows(proc.resolve("self/net"), ESTABLISHED, local).stream()
                .filter(columns -> columns[1].endsWith(local))
                .count();
    }

    /** The columns of all sockets in a state whose line holds a text: sl, local, remote, state ... and as the tenth the inode. */
    private static List<String[]> rows(Path net, String state, String text) throws IOException {
        List<String[]> rows = new ArrayList<>();
        String padded = " " + state + " ";
        for (String table : new String[] {"tcp", "tcp6"}) {
            Path file = net.resolve(table);
            if (!Files.exists(file)) continue;
            try (var lines = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
                // Listening sockets come first. The kernel takes long to print the thousands that linger after a load.
                lines.lines()
                        .takeWhile(line -> !state.equals(LISTEN) || !columns(line)[3].equals(TIME_WAIT))
                        .filter(line -> line.contains(padded) && line.contains(text)) // cheaper than splitting it
                        .map(LinuxSockets::columns)
                        .filter(columns -> columns[3].equals(state))
                        .forEach(rows::add);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
        return rows;
    }

    private static String[] columns(String line) {
        return SPACES.split(line.strip());
    }

    /** The file or socket behind each descriptor. Root may list those of another user, and yet not follow them. */
    List<String> targets(long pid) throws IOException {
        List<String> targets = new ArrayList<>();
        for (Path descriptor : Leftovers.entries(proc.resolve(pid + "/fd"))) {
            try {
                targets.add(Files.readSymbolicLink(descriptor).toString());
            } catch (NoSuchFileException _) {
                // it was closed meanwhile
            }
        }
        return targets;
    }
}
