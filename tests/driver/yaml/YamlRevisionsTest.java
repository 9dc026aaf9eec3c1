package driver.yaml;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import driver.KeyValueServer.Client;
import driver.Place;
import driver.kv.Change;
import driver.kv.Notification;
import driver.kv.Range;
import driver.kv.Transaction;
import driver.kv.Watch;
import driver.kv.WatchSession;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.apache.commons.lang3.function.FailableConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class YamlRevisionsTest {
    /** It exits on a request that differs from the manual. */
    private static final String PROGRAM = """
        import json, sys
        gone = dict(key="p/a", value=None, revision=8)
        told = [dict(watch=1, changes=[gone]), dict(watch=1, progress=9), dict(watch=1, compacted=12)]
        known = {
            "hello": ({}, {}), "open": ({}, {}), "close": ({}, {}), "request-progress": ({}, {}),
            "grant-lease": (dict(ttl_ms=1000), dict(lease="l")),
            "renew-lease": (dict(lease="l"), dict(renewed=True)),
            "revoke-lease": (dict(lease="l"), {}),
            "compact-revisions": (dict(revision=7), {}),
            "transact": (dict(expected={"p/a": 7}, changes=[dict(gone, revision=0)], lease=None),
                         dict(committed=True, revision=8)),
            "read-range": ({"from": "p/a", "to": "p/b", "limit": 2, "revision": 7},
                           dict(entries=[dict(key="p/a", value="v", revision=7)], revision=8)),
            "watch": (dict(watch=1, kind="one-shot", key="p/a", revision=8), {}),
            "poll-watches": (dict(limit=5, wait_ms=1000), dict(notifications=told)),
        }
        for line in sys.stdin:
            request = json.loads(line)
            fields, reply = known[request["op"]]
            assert all(request[name] == value for name, value in fields.items()), line
            print(json.dumps(dict(reply, id=request["id"], outcome="ok")), flush=True)
        """;

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Range RANGE = new Range("p/a", "p/b", 2, 7);
    private static final Transaction DELETION = new Transaction(Map.of("p/a", 7L), List.of(Change.delete("p/a")), null);

    @TempDir
    private Path folder;

    private YamlKeyValue driver(String features) throws IOException {
        Files.writeString(folder.resolve("client.py"), PROGRAM);
        String text = "kind: key-value\nnodes: 1\ncommand: store {client}\nclient: python3 client.py\nfeatures: ["
                + features + "]";
        return (YamlKeyValue) YamlServer.read(Files.writeString(folder.resolve("store.yaml"), text));
    }

    private void withClient(String features, FailableConsumer<Client, Exception> use) throws IOException {
        YamlKeyValue server = driver(features);
        var node = (Place) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Place.class},
                (_, method, _) -> method.getName().equals("id") ? 1 : "unused:1");
        Result result = TestCase.run(folder, List.of(), c -> {
            server.attachTo(c);
            try (Client client = server.connect(node)) {
                use.accept(client);
                c.check("client.is-connected", client.isConnected(), is(true));
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void transactionsRangesAndLeasesPassThrough() throws IOException {
        withClient("transactions, ranges, past-reads, compact-revisions, leases", client -> {
            assertThat(client.transact(DELETION), is(new Transaction.Result(true, 8)));
            assertThat(client.readRange(RANGE), is(new Range.Result(List.of(new Change("p/a", "v", 7)), 8)));
            assertThat(client.renewLease(client.grantLease(SECOND)), is(true));
            client.revokeLease("l");
            client.compactRevisions(7);
        });
    }

    @Test
    void watchesPassThrough() throws IOException {
        withClient("transactions, one-shot-watches, resumable-watches, watch-progress", client -> {
            try (WatchSession session = client.openWatchSession()) {
                assertThat(session.kinds(), contains(Watch.Kind.ONE_SHOT));
                session.add(new Watch(1, Watch.Kind.ONE_SHOT, "p/a", 8));
                session.requestProgress();
                assertThat(
                        session.poll(5, SECOND),
                        contains(
                                Notification.ofChanges(
                                        1, List.of(Change.delete("p/a").at(8))),
                                Notification.ofProgress(1, 9),
                                Notification.ofCompaction(1, 12)));
            }
        });
    }

    @Test
    void aProgramWithoutTheFeaturesIsNotAsked() throws IOException {
        withClient("cas", client -> {
            assertThrows(UnsupportedOperationException.class, () -> client.transact(DELETION));
            assertThrows(UnsupportedOperationException.class, () -> client.readRange(RANGE));
            assertThrows(UnsupportedOperationException.class, () -> client.compactRevisions(7));
            assertThrows(UnsupportedOperationException.class, () -> client.grantLease(SECOND));
            assertThrows(UnsupportedOperationException.class, client::openWatchSession);
        });
    }

    @Test
    void aFeatureThatWouldNeverRunIsRefused() {
        assertThat(
                assertThrows(IOException.class, () -> driver("key-watches")).getMessage(),
                containsString("needs the feature transactions"));
    }
}
