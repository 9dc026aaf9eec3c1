///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A client of MongoDB 4.2.6 that repeats a commit, since its answer was lost, is told to run the transaction again, though it was committed. 4.2.8 says that it was.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN MongoDbCommitToldAsAborted
//DEPS ../lib/Casebook.java
//DEPS org.mongodb:mongodb-driver-sync:4.11.5
//SYSTEM published
//TAGS published-bugs
//TIMEOUT 420
//MEMORY_MIB 1000

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.TransactionOptions;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.Case;
import org.bson.Document;
import systems.published.Program;
import systems.published.Releases;
import systems.published.Releases.Run;
import systems.service.Service;
import systems.service.ServiceCluster;
import systems.service.ServiceNode;

/**
 * A transaction writes on one shard and only reads on the other one, which restarts.
 * Source: https://jepsen.io/analyses/mongodb-4.2.6, on SERVER-48307.
 */
class MongoDbCommitToldAsAborted {
    static void main(String[] args) {
        Case.run(args, MongoDbCommitToldAsAborted::check);
    }

    private static final String PLACE = "https://anaconda.org/conda-forge/mongodb/files?version=";
    private static final Program SERVER = new Program("mongod", PLACE);
    private static final Program ROUTER = new Program("mongos", PLACE);
    private static final TransactionOptions SAFE = TransactionOptions.builder()
            .readConcern(ReadConcern.SNAPSHOT)
            .writeConcern(WriteConcern.MAJORITY)
            .build();
    private final Case c;
    private final Run run;

    private MongoDbCommitToldAsAborted(Case c, Run run) {
        this.c = c;
        this.run = run;
    }

    static void check(Case c) {
        new Releases("4.2.6", "4.2.8")
                .of(SERVER)
                .of(ROUTER)
                .judge(c, run -> new MongoDbCommitToldAsAborted(c, run).runAgain());
    }

    /** A replica set of one node. */
    private ServiceCluster set(String name, String role) {
        String mongod = SERVER.of(run.release()).toString();
        return Service.of(c, name + run.number())
                .command(n -> List.of(
                        mongod,
                        "--port",
                        "" + n.port(),
                        "--bind_ip",
                        "127.0.0.1",
                        "--dbpath",
                        "" + n.folder(),
                        "--replSet",
                        name,
                        role,
                        "--wiredTigerCacheSizeGB",
                        "0.25",
                        "--nounixsocket"))
                .first(cluster -> lead(cluster.node(1), name, role))
                .start();
    }

    private static void lead(ServiceNode node, String name, String role) {
        var member = new Document("_id", 0).append("host", node.address());
        var set = new Document("_id", name).append("members", List.of(member));
        if (role.equals("--configsvr")) set.append("configsvr", true);
        try (MongoClient client = direct(node)) {
            run(client, new Document("replSetInitiate", set));
        }
        awaitLeader(node);
    }

    private static Document run(MongoClient client, Document command) {
        return client.getDatabase("admin").runCommand(command);
    }

    private static MongoClient direct(ServiceNode node) {
        return MongoClients.create("mongodb://" + node.address() + "/?directConnection=true");
    }

    /** The driver waits until it finds one that takes writes. */
    private static void awaitLeader(ServiceNode node) {
        try (MongoClient client = direct(node)) {
            while (!run(client, new Document("isMaster", 1)).getBoolean("ismaster")) Thread.onSpinWait();
        }
    }

    private Optional<String> runAgain() {
        try (var config = set("config", "--configsvr");
                var written = set("a", "--shardsvr");
                var read = set("b", "--shardsvr")) {
            String mongos = ROUTER.of(run.release()).toString();
            var router = Service.of(c, "router" + run.number())
                    .command(n -> List.of(
                            mongos,
                            "--port",
                            "" + n.port(),
                            "--bind_ip",
                            "127.0.0.1",
                            "--configdb",
                            "config/" + config.node(1).address(),
                            "--nounixsocket"));
            try (var mongo = router.start();
                    MongoClient client =
                            MongoClients.create("mongodb://" + mongo.node(1).address())) {
                spread(client, written.node(1), read.node(1));
                return committedTwice(client, read.node(1));
            }
        }
    }

    /** Documents from 100 on are on the second shard. */
    private static void spread(MongoClient client, ServiceNode first, ServiceNode second) {
        var commands = new ArrayList<Document>();
        commands.add(new Document("addShard", "a/" + first.address()));
        commands.add(new Document("addShard", "b/" + second.address()));
        commands.add(new Document("enableSharding", "shop"));
        commands.add(new Document("movePrimary", "shop").append("to", "a"));
        commands.add(new Document("shardCollection", "shop.stock").append("key", new Document("_id", 1)));
        commands.add(new Document("split", "shop.stock").append("middle", new Document("_id", 100)));
        var last = new Document("_id", 200);
        commands.add(
                new Document("moveChunk", "shop.stock").append("find", last).append("to", "b"));
        commands.forEach(command -> run(client, command));
        MongoCollection<Document> stock = stock(client);
        for (int id : List.of(1, 200)) stock.insertOne(new Document("_id", id).append("sold", 0));
    }

    private static MongoCollection<Document> stock(MongoClient client) {
        return client.getDatabase("shop").getCollection("stock").withWriteConcern(WriteConcern.MAJORITY);
    }

    private static Optional<String> committedTwice(MongoClient client, ServiceNode onlyRead) {
        MongoCollection<Document> stock = stock(client);
        try (var session = client.startSession()) {
            session.startTransaction(SAFE);
            stock.find(session, Filters.eq(200)).first();
            stock.updateOne(session, Filters.eq(1), Updates.inc("sold", 1));
            session.commitTransaction();
            onlyRead.stop();
            onlyRead.start();
            awaitLeader(onlyRead);
            session.commitTransaction(); // as after a lost answer
            return Optional.empty();
        } catch (MongoException e) {
            if (!e.hasErrorLabel(MongoException.TRANSIENT_TRANSACTION_ERROR_LABEL)) throw e;
            int sold = stock.find(Filters.eq(1)).first().getInteger("sold");
            return sold == 0
                    ? Optional.empty()
                    : Optional.of("the client is told to sell again, and " + sold + " is sold: " + e.getMessage());
        }
    }
}
