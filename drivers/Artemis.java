//DESCRIPTION Apache ActiveMQ Artemis, the default target of ./jbang run_all.java 701-749
//DEPS org.apache.artemis:artemis-server:2.57.0
//DEPS org.slf4j:slf4j-simple:2.0.17

import com.sun.net.httpserver.HttpServer;
import driver.FaultModel;
import driver.Place;
import driver.QueueServer;
import driver.Refused;
import driver.Told;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.apache.activemq.artemis.api.core.ActiveMQAddressFullException;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientConsumer;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ClientProducer;
import org.apache.activemq.artemis.api.core.client.ClientRequestor;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.apache.activemq.artemis.api.core.management.ManagementHelper;
import org.apache.activemq.artemis.core.config.ClusterConnectionConfiguration;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.ha.ReplicaPolicyConfiguration;
import org.apache.activemq.artemis.core.config.ha.ReplicatedPolicyConfiguration;
import org.apache.activemq.artemis.core.config.ha.SharedStorePrimaryPolicyConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;

/**
 * Two brokers share one store, the folder of node 1. The one that has its file lock serves, and the other waits. With
 * ARTEMIS_HA=replication each has its own store, and node 1 replicates to node 2 over the network, which 707 cuts.
 */
public class Artemis implements QueueServer {
    private static final boolean REPLICATES = "replication".equals(System.getenv("ARTEMIS_HA"));
    private static final int NEVER = Integer.MAX_VALUE;

    @Override
    public int nodes() {
        return 2;
    }

    @Override
    public List<String> ports() {
        return List.of("client", "alive");
    }

    @Override
    public List<String> peerPorts() {
        return List.of();
    }

    @Override
    public Set<Feature> features() {
        return EnumSet.complementOf(EnumSet.of(Feature.BLOCKS_WHEN_FULL));
    }

    @Override
    public List<String> command(Place node, List<Integer> members) {
        List<String> line = new ArrayList<>(node.java());
        line.addAll(List.of(
                "-Xmx192m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dorg.slf4j.simpleLogger.log.org.apache.activemq.audit=off",
                "-DjournalFileSize=" + node.choose("journal-file-size", 1 << 20, 1 << 17),
                "-DjournalCompactMinFiles=" + node.choose("journal-compact-min-files", 10, 2),
                "-DjournalPoolFiles=" + node.choose("journal-pool-files", -1, 2),
                "-DpageAtBytes=" + pageAtBytes(node),
                Broker.class.getName(),
                "" + (REPLICATES ? node : node.member(1)).folder(),
                node.at("client"),
                "" + node.portOf("alive")));
        if (REPLICATES)
            line.addAll(
                    List.of("" + node.id(), node.member(node.id() == 1 ? 2 : 1).at("client")));
        return line;
    }

    /** The size above which a queue without a length limit keeps its messages in page files. */
    private static int pageAtBytes(Place node) {
        return node.choose("page-at-bytes", NEVER, 5000, 50_000);
    }

    /** A shared store needs no network, and does not fail under the other broker. A replicating pair has no quorum. */
    @Override
    public FaultModel faultModel(Place node) {
        return REPLICATES
                ? FaultModel.NO_FAILOVER
                : FaultModel.STANDARD.withoutNetworkFaults().without("power-loss-at", "torn-write", "stall-disk");
    }

    /** The process of one broker. A broker that waits opens no port by itself, so this one opens "alive". */
    public static final class Broker {
        private Broker() {}

        public static void main(String[] args) throws Exception {
            var config = new ConfigurationImpl()
                    .setSecurityEnabled(false)
                    .setJMXManagementEnabled(false)
                    .setJournalType(JournalType.NIO)
                    .setJournalFileSize(Integer.getInteger("journalFileSize"))
                    .setJournalCompactMinFiles(Integer.getInteger("journalCompactMinFiles"))
                    .setJournalPoolFiles(Integer.getInteger("journalPoolFiles"))
                    .setMaxDiskUsage(-1)
                    .setMessageExpiryScanPeriod(500)
                    .addAcceptorConfiguration("clients", "tcp://" + args[1])
                    .setHAPolicyConfiguration(new SharedStorePrimaryPolicyConfiguration().setWaitForActivation(false));
            int pageAt = Integer.getInteger("pageAtBytes");
            if (pageAt != NEVER)
                config.addAddressSetting(
                        "#", new AddressSettings().setMaxSizeBytes(pageAt).setPageSizeBytes(pageAt / 2));
            if (args.length > 3) replicate(config, args[1], args[3].equals("1"), args[4]);
            config.setBrokerInstance(Path.of(args[0]).toFile());
            var broker = ActiveMQServers.newActiveMQServer(config);
            Runtime.getRuntime().addShutdownHook(new Thread(new FutureTask<>(() -> {
                broker.stop();
                return broker;
            })));
            broker.start();
            while (args.length > 3 && !broker.isActive() && !broker.isReplicaSync()) Thread.sleep(50);
            var alive = new InetSocketAddress(args[1].split(":")[0], Integer.parseInt(args[2]));
            HttpServer.create(alive, 0).start();
        }

        private static void replicate(Configuration config, String own, boolean primary, String other)
                throws Exception {
            config.addConnectorConfiguration("own", "tcp://" + own)
                    .addConnectorConfiguration("other", "tcp://" + other)
                    .addClusterConfiguration(new ClusterConnectionConfiguration()
                            .setName("pair")
                            .setConnectorName("own")
                            .setStaticConnectors(List.of("other"))
                            .setConnectionTTL(3000)
                            .setClientFailureCheckPeriod(1000))
                    .setHAPolicyConfiguration(
                            primary ? new ReplicatedPolicyConfiguration() : new ReplicaPolicyConfiguration());
        }
    }

    @Override
    public Told tell(Place node) throws Exception {
        new Socket(node.hostOf("alive"), node.portOf("alive")).close();
        return Told.noLeader();
    }

    @Override
    public Client connect(Place node) throws Exception {
        ServerLocator locator = ActiveMQClient.createServerLocator("tcp://" + node.at("client") + "?useEpoll=false")
                .setConsumerWindowSize(0)
                .setConnectionTTL(15_000)
                .setClientFailureCheckPeriod(5000)
                .setUseTopologyForLoadBalancing(false);
        try {
            return new Connection(locator, pageAtBytes(node) != NEVER);
        } catch (Exception e) {
            locator.close();
            throw e;
        }
    }

    /** A consumer works in a transaction, since the core client gives a message back by a rollback alone. */
    private static final class Connection implements Client {
        private final ServerLocator locator;
        private final boolean pages;
        private final ClientSession plain;
        private final ClientSession transacted;
        private final Map<String, ClientConsumer> consumers = new HashMap<>();
        private ClientProducer producer;
        private boolean begun;

        Connection(ServerLocator locator, boolean pages) throws Exception {
            this.locator = locator;
            this.pages = pages;
            var sessions = locator.createSessionFactory();
            plain = sessions.createSession().start();
            transacted = sessions.createSession(false, false, 0).start();
            producer = plain.createProducer();
        }

        @Override
        public void declare(String queue, Settings settings) throws Exception {
            String dead = settings.deadLetters().isEmpty() ? "nowhere" : settings.deadLetters();
            ClientMessage request = plain.createMessage(false);
            ManagementHelper.putOperationInvocation(request, "broker", "addAddressSettings", queue, """
                {"addressFullMessagePolicy": "%s", "maxSizeMessages": %s, "expiryDelay": %s,
                 "maxDeliveryAttempts": %s, "deadLetterAddress": "%s", "expiryAddress": "%s"}
                """.formatted(
                            pages && settings.maxLength() == 0 ? "PAGE" : "FAIL",
                            limit(settings.maxLength()),
                            limit(settings.ttlMs()),
                            limit(settings.maxDeliveries()),
                            dead,
                            dead));
            try (var management = new ClientRequestor(plain, "activemq.management")) {
                ClientMessage reply = management.request(request);
                if (!ManagementHelper.hasOperationSucceeded(reply))
                    throw new IOException("" + ManagementHelper.getResult(reply));
            }
            if (!plain.queueQuery(SimpleString.of(queue)).isExists())
                plain.createQueue(QueueConfiguration.of(queue).setRoutingType(RoutingType.ANYCAST));
        }

        private static long limit(long orZero) {
            return orZero == 0 ? -1 : orZero;
        }

        @Override
        public void send(String queue, byte[] body) throws Exception {
            publish(queue, body, 4);
        }

        @Override
        public void sendUrgent(String queue, byte[] body) throws Exception {
            publish(queue, body, 9);
        }

        private void publish(String queue, byte[] body, int priority) throws Exception {
            try {
                producer.send(
                        queue,
                        plain.createMessage(true).writeBodyBufferBytes(body).setPriority((byte) priority));
            } catch (ActiveMQAddressFullException full) {
                throw new Refused(full.getMessage());
            }
        }

        @Override
        public Optional<Delivery> receive(String queue) throws Exception {
            if (!consumers.containsKey(queue)) consumers.put(queue, transacted.createConsumer(queue));
            ClientMessage message = consumers.get(queue).receiveImmediate();
            if (message == null) return Optional.empty();
            byte[] body = new byte[message.getBodySize()];
            message.getBodyBuffer().readBytes(body);
            message.acknowledge(); // takes effect at the commit
            Reason reason = message.containsProperty(Message.HDR_ACTUAL_EXPIRY_TIME)
                    ? Reason.EXPIRED
                    : message.containsProperty(Message.HDR_ORIGINAL_QUEUE) ? Reason.TOO_MANY_DELIVERIES : Reason.NONE;
            return Optional.of(new Delivery(body, message.getDeliveryCount() > 1, reason));
        }

        @Override
        public void ack() throws Exception {
            if (!begun) commit();
        }

        /** A consumer that stayed open would fetch the message again at once. */
        @Override
        public void giveBack() throws Exception {
            for (ClientConsumer consumer : consumers.values()) consumer.close();
            consumers.clear();
            rollback();
        }

        @Override
        public void begin() throws Exception {
            producer = transacted.createProducer();
            begun = true;
        }

        @Override
        public void commit() throws Exception {
            transacted.commit();
        }

        @Override
        public void rollback() throws Exception {
            transacted.rollback();
        }

        @Override
        public void close() {
            locator.close();
        }
    }
}
