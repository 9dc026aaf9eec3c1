import driver.KeyValueServer;
import driver.Place;
import driver.Refused;
import driver.Told;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The client of the example stores, which give a consensus library a key-value interface. */
public abstract class ExampleStore implements KeyValueServer {
    /** A row of a reply has a key, its value and its version. */
    private static final int ROW_WORDS = 3;

    /** Hunts ask for the status often, and a new connection costs more than the request. The key is the address. */
    private final Map<String, Connection> idleStatusConnections = new ConcurrentHashMap<>();

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.LOCAL_READS, Feature.DELETES_TELL);
    }

    @Override
    public Told tell(Place node) throws Exception {
        List<String> status = status(node);
        String leader = status.get(0);
        String term = status.get(1);
        Told told = leader.isEmpty() ? Told.noLeader() : Told.leader(Integer.parseInt(leader));
        return (term.isEmpty() ? told : told.inTerm(Integer.parseInt(term))).applied(Long.parseLong(status.get(2)));
    }

    private List<String> status(Place node) throws Exception {
        Connection idle = idleStatusConnections.remove(node.at("client"));
        Connection connection = idle == null ? Connection.to(node) : idle;
        boolean kept = false;
        try {
            List<String> status = connection.ask("status");
            kept = idleStatusConnections.putIfAbsent(node.at("client"), connection) == null;
            return status;
        } catch (IOException e) {
            if (idle == null) throw e;
            return status(node); // the node may have restarted
        } finally {
            if (!kept) connection.close();
        }
    }

    @Override
    public void compact(Place node) throws Exception {
        askOnce(node, "snapshot");
    }

    @Override
    public void transferLeadership(Place leader, Place successor) throws Exception {
        askOnce(leader, "transfer", String.valueOf(successor.id()), successor.at("peer"));
    }

    /** The start of the command line of a store in Java, up to its main class. */
    static List<String> jvm(Place node) {
        List<String> line = new ArrayList<>(node.java());
        line.addAll(List.of(
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.net.preferIPv4Stack=true",
                "-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd HH:mm:ss.SSS",
                "-Dorg.slf4j.simpleLogger.showShortLogName=true",
                "-Did=" + node.id(),
                "-Ddata=" + node.folder(),
                "-Dlisten=" + node.at("client")));
        return line;
    }

    private static List<String> askOnce(Place node, String... request) throws Exception {
        try (var connection = Connection.to(node)) {
            return connection.ask(request);
        }
    }

    @Override
    public Client connect(Place node) throws IOException {
        return Connection.to(node);
    }

    /** For a library that can add a removed member again under its old id. */
    public abstract static class WithMemberChanges extends ExampleStore {
        @Override
        public Set<Integer> members(Place node) throws Exception {
            return askOnce(node, "members").stream().map(Integer::valueOf).collect(Collectors.toSet());
        }

        @Override
        public void addMember(Place via, Place added) throws Exception {
            askOnce(leaderOf(via), "add-member", String.valueOf(added.id()), added.at("peer"));
        }

        @Override
        public void removeMember(Place via, Place removed) throws Exception {
            askOnce(leaderOf(via), "remove-member", String.valueOf(removed.id()));
        }

        private Place leaderOf(Place node) throws Exception {
            return node.member(tell(node).leader().orElseThrow(() -> new NotTaken("the node knows no leader")));
        }
    }

    private record Connection(WordSocket socket) implements Client {
        static Connection to(Place node) throws IOException {
            return new Connection(new WordSocket(new Socket(node.hostOf("client"), node.portOf("client"))));
        }

        List<String> ask(String... request) throws Exception {
            socket.send(List.of(request));
            List<String> reply = socket.receive();
            return switch (reply.getFirst()) {
                case "ok" -> reply.subList(1, reply.size());
                case "not-taken" -> throw new NotTaken(reply.getLast());
                case "refused" -> throw new Refused(reply.getLast());
                default -> throw new IOException(reply.getLast());
            };
        }

        private Map<String, Versioned> askForRows(String... request) throws Exception {
            List<String> words = ask(request);
            Map<String, Versioned> rows = new TreeMap<>();
            for (int i = 0; i < words.size(); i += ROW_WORDS)
                rows.put(words.get(i), new Versioned(words.get(i + 1), Long.parseLong(words.get(i + 2))));
            return rows;
        }

        @Override
        public void set(String key, String value) throws Exception {
            ask("set", key, value);
        }

        @Override
        public void append(String key, String suffix) throws Exception {
            ask("append", key, suffix);
        }

        @Override
        public boolean compareAndSet(String key, String expected, String value) throws Exception {
            return Boolean.parseBoolean(
                    ask("compare-and-set", key, expected, value).getFirst());
        }

        @Override
        public boolean delete(String key) throws Exception {
            return Boolean.parseBoolean(ask("delete", key).getFirst());
        }

        @Override
        public Optional<String> get(String key) throws Exception {
            return getVersioned(key, false).map(Versioned::value);
        }

        @Override
        public Optional<String> getLocally(String key) throws Exception {
            return getVersioned(key, true).map(Versioned::value);
        }

        @Override
        public Optional<Versioned> getVersioned(String key, boolean locally) throws Exception {
            return Optional.ofNullable(
                    askForRows(locally ? "get-locally" : "get", key).get(key));
        }

        @Override
        public Map<String, Versioned> scanLocally(String prefix) throws Exception {
            return askForRows("scan-locally", prefix);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
