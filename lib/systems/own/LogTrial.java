package systems.own;

import static java.nio.charset.StandardCharsets.UTF_8;

import cluster.Wait;
import cluster.Wait.Seen;
import deploy.Deployment;
import driver.LogServer;
import driver.LogServer.Client;
import driver.LogServer.Feature;
import driver.NotTaken;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import kit.Case;
import org.apache.commons.lang3.function.FailableFunction;
import systems.log.Bounds;
import systems.log.ClusterConfig;

/** A log's: what was written last is the last record. */
record LogTrial(OwnLog driver, LogServer server, Duration request) implements Trial {
    private static final String LOG = "casebook-check";
    private static final String PLACES = "casebook-places";

    static Trial of(Case c, Deployment deployment, OwnServer<LogServer> own, List<Integer> ids, boolean links) {
        var config = new ClusterConfig(
                "check-", ids.size(), links, 0, Map.of(), new Bounds(c.options().timeScale()));
        return new LogTrial(new OwnLog(c, deployment, config, own, true), own.server(), own.request(c));
    }

    @Override
    public String writes() {
        return "append()";
    }

    @Override
    public String reads() {
        return "read()";
    }

    private Response said(int id, FailableFunction<Client, String, Exception> question, Duration limit) {
        try {
            return Response.of(driver.ask(id, question, limit));
        } catch (NotTaken | IOException e) {
            return Response.failed(e);
        }
    }

    @Override
    public Response write(int id, String value, Duration limit) {
        return said(
                id,
                client -> {
                    client.create(LOG);
                    client.append(LOG, value.getBytes(UTF_8));
                    return DONE;
                },
                limit);
    }

    @Override
    public int leader(int named) {
        return Wait.until("leader() names the leader of a log", request, () -> {}, () -> {
            OptionalInt told = driver.leader(named, LOG);
            return told.isPresent() ? Seen.done(told.getAsInt()) : Seen.notYet("no leader");
        });
    }

    private static String last(List<byte[]> records) {
        return records.isEmpty() ? "nothing" : "value " + new String(records.getLast(), UTF_8);
    }

    @Override
    public Response read(int id, Duration limit) {
        return said(id, client -> last(OwnLog.rest(client, LOG, 0, false)), limit);
    }

    @Override
    public void more(int leader) {
        for (int place = 0; place < 3; place++) {
            String value = "r" + place;
            long expected = place;
            Response told = said(
                    leader,
                    client -> {
                        client.create(PLACES);
                        long at = client.append(PLACES, value.getBytes(UTF_8));
                        return "place " + (at < 0 ? expected : at);
                    },
                    request);
            DriverCheck.must(
                    "append() at node " + leader + ", of record " + (place + 1) + " of a log,", told, "place " + place);
        }
        DriverCheck.must(
                "read() at node " + leader + " from place 1 on",
                said(leader, client -> places(OwnLog.rest(client, PLACES, 1, false)), request),
                "r1, r2");
        if (server.features().contains(Feature.LOCAL_READS))
            DriverCheck.must(
                    "readLocally() at node " + leader + ", which leads,",
                    said(leader, client -> places(OwnLog.rest(client, PLACES, 0, true)), request),
                    "r0, r1, r2");
    }

    private static String places(List<byte[]> records) {
        return String.join(", ", records.stream().map(r -> new String(r, UTF_8)).toList());
    }
}
