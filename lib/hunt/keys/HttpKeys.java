package hunt.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import driver.KeyValueServer;
import driver.NotTaken;
import http.NoAnswer;
import http.Reply;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** A client for a store that has an object at each path: PUT, GET and DELETE. */
public record HttpKeys(
        BiFunction<String, byte[], Reply> putter, Function<String, Reply> getter, Function<String, Reply> deleter)
        implements KeyValueServer.Client {
    /** Tells a refused connection from an unknown outcome. */
    private static Reply send(Supplier<Reply> request) throws NotTaken {
        try {
            return request.get();
        } catch (NoAnswer e) {
            if (e.getCause() instanceof ConnectException) throw new NotTaken(e.getMessage());
            throw e;
        }
    }

    @Override
    public void set(String key, String value) throws IOException, NotTaken {
        successful(send(() -> putter.apply(key, value.getBytes(UTF_8))));
    }

    @Override
    public Optional<String> get(String key) throws IOException, NotTaken {
        Reply reply = send(() -> getter.apply(key));
        return isAbsent(reply)
                ? Optional.empty()
                : Optional.of(new String(successful(reply).body(), UTF_8));
    }

    @Override
    public boolean delete(String key) throws IOException, NotTaken {
        Reply reply = send(() -> deleter.apply(key));
        if (!isAbsent(reply)) successful(reply);
        return !isAbsent(reply);
    }

    private static boolean isAbsent(Reply reply) {
        return reply.status() == 404 || reply.status() == 410;
    }

    private static Reply successful(Reply reply) throws IOException {
        if (reply.status() / 100 != 2) throw new IOException(reply.toString());
        return reply;
    }
}
