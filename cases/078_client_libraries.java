///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION While the links of one node are slow, what the AWS SDK puts is read by OkHttp, and Redis lists all nodes.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN ClientLibraries
//DEPS ../lib/Casebook.java
//SYSTEM object-store

import static org.hamcrest.Matchers.*;

import eu.rekawek.toxiproxy.model.ToxicDirection;
import kit.Case;
import software.amazon.awssdk.core.sync.RequestBody;
import systems.rimio.Rimio;

class ClientLibraries {
    static void main(String[] args) {
        Case.run(args, ClientLibraries::check);
    }

    static void check(Case c) throws Exception {
        var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).links().start();
        var toxiproxy = cluster.network().toxiproxy(); // a ToxiproxyClient
        for (String proxy : cluster.network().proxiesAround(3))
            toxiproxy.getProxy(proxy).toxics().latency("slow", ToxicDirection.DOWNSTREAM, 500);
        c.step("an object is put on node 1, and read on node 3", () -> {
            var s3 = cluster.node(1).s3Client(); // an S3Client
            var put = s3.putObject(r -> r.bucket("photos").key("cat.txt"), RequestBody.fromString("meow"));
            var get = new okhttp3.Request.Builder().url(cluster.node(3).httpUrl("/photos/cat.txt"));
            try (var response = cluster.node(3).okHttp().newCall(get.build()).execute()) { // an OkHttpClient
                c.check("get.has-the-body", response.body().string(), containsString("meow"));
                c.check("get.has-the-etag", response.header("etag"), is(put.eTag()));
                long tookMs = response.receivedResponseAtMillis() - response.sentRequestAtMillis();
                c.check("get.waits-for-a-slow-link", tookMs, greaterThanOrEqualTo(500L));
            }
        });
        var records = cluster.jedis().keys("*:" + cluster.config().namespace() + ":nodes:*"); // a Jedis
        c.check("registry.lists-all-nodes", records, hasSize(cluster.nodes().size()));
    }
}
