package systems.kv;

import driver.KeyValueServer;
import driver.NotTaken;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import workload.Connector;

/** A client that is made of a driver's {@link Request requests}. */
record RequestClient(Driver driver, int node) implements KeyValueServer.Client {
    @Override
    public void set(String key, String value) throws Exception {
        ask(new Request.Put(key, value));
    }

    @Override
    public Optional<String> get(String key) throws Exception {
        return ask(new Request.Get(key)).value();
    }

    @Override
    public Optional<String> getLocally(String key) throws Exception {
        return ask(new Request.LocalGet(key)).value();
    }

    @Override
    public boolean delete(String key) throws Exception {
        return ask(new Request.Delete(key)).existed().orElse(true);
    }

    @Override
    public void setAll(Map<String, String> pairs) throws Exception {
        ask(new Request.Batch(pairs.entrySet().stream()
                .map(pair -> new Request.Pair(pair.getKey(), pair.getValue()))
                .toList()));
    }

    /** A rejection does not prove that a write was not applied. */
    private Answer ask(Request request) throws NotTaken, IOException {
        Answer answer = driver.ask(node, Api.HTTP, request, Connector.NO_LIMIT);
        if (answer.acked()) return answer;
        if (answer.kind() == Answer.Kind.NOT_SENT || (answer.kind() == Answer.Kind.REJECTED && request.isRead()))
            throw new NotTaken(answer.said());
        throw new IOException(answer.said());
    }
}
