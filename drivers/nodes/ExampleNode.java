import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** The process of an example store in Java. It answers the requests of {@link ExampleStore}. */
abstract class ExampleNode {
    final int id = Integer.getInteger("id");
    final Path folder = Path.of(System.getProperty("data"));
    final ExampleTable table = new ExampleTable();
    /** The addresses of all nodes, including this one. */
    final Map<Integer, InetSocketAddress> peers = new TreeMap<>();

    /** Takes {@code ID=HOST:PORT} for each node. */
    ExampleNode(String[] arguments) {
        for (String peer : arguments) {
            String[] parts = peer.split("=", 2);
            peers.put(Integer.valueOf(parts[0]), address(parts[1]));
        }
    }

    /** Replicates a write, and returns whether it changed its key. */
    abstract boolean write(List<String> request) throws Exception;

    /** A linearizable read of a row. */
    abstract List<String> read(String key) throws Exception;

    /** The leader's id and its term. Each is empty if it is unknown. */
    abstract List<String> leaderAndTerm();

    /** Executes an operator's request, such as for a snapshot. */
    abstract List<String> administer(List<String> request) throws Exception;

    /** Whether the library promises that a request with this error is never applied. */
    abstract boolean hadNoEffect(Throwable error);

    static void run(Callable<ExampleNode> start) {
        try {
            WordSocket.serve(address(System.getProperty("listen")), start.call()::reply);
        } catch (Exception | LinkageError e) {
            exit(e);
        }
    }

    /** Ends the process after a fatal error, since the library's threads would keep it alive. */
    static void exit(Throwable cause) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, cause);
        Runtime.getRuntime().halt(1);
    }

    static InetSocketAddress address(String hostAndPort) {
        int colon = hostAndPort.lastIndexOf(':');
        return new InetSocketAddress(
                hostAndPort.substring(0, colon), Integer.parseInt(hostAndPort.substring(colon + 1)));
    }

    private List<String> reply(List<String> request) {
        try {
            return Stream.concat(Stream.of("ok"), execute(request).stream()).toList();
        } catch (Exception e) {
            Throwable error = e instanceof ExecutionException ? e.getCause() : e;
            return List.of(hadNoEffect(error) ? "not-taken" : "unknown", error.toString());
        }
    }

    private List<String> execute(List<String> request) throws Exception {
        return switch (request.getFirst()) {
            case "get" -> read(request.get(1));
            case "get-locally" -> table.get(request.get(1));
            case "scan-locally" -> table.scan(request.get(1));
            case "set", "append", "compare-and-set", "delete" -> List.of(String.valueOf(write(request)));
            case "status" ->
                Stream.concat(leaderAndTerm().stream(), Stream.of(String.valueOf(table.lastWrite())))
                        .toList();
            default -> administer(request);
        };
    }
}
