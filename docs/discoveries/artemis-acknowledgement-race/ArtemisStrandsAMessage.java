//DEPS org.apache.artemis:artemis-server:2.57.0
//DEPS org.slf4j:slf4j-simple:2.0.17
//JAVA 25+

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;

/**
 * A consumer acknowledges a message in a transaction, and loses its connection before the commit. Now and then the
 * broker never delivers that message again until it is restarted. The broker listens on loopback.
 */
public class ArtemisStrandsAMessage {
    private static final String QUEUE = "orders";
    private static final Duration SEARCH = Duration.ofMinutes(2);
    private static final long REDELIVERY_MS = 10_000;

    public static void main(String[] args) throws IOException {
        Path folder = Files.createTempDirectory("artemis-race");
        int exitCode;
        try {
            exitCode = showsBug(folder) ? 1 : 0;
        } catch (Exception e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        System.exit(exitCode);
    }

    private static boolean showsBug(Path folder) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
        String url = "tcp://127.0.0.1:" + freePort();
        ActiveMQServer broker = start(folder, url);
        try (ServerLocator locator = ActiveMQClient.createServerLocator(url).setConsumerWindowSize(0)) {
            broker.createQueue(QueueConfiguration.of(QUEUE).setRoutingType(RoutingType.ANYCAST));
            send(locator);
            int deaths = 0;
            for (Instant end = Instant.now().plus(SEARCH); receiveAndDie(locator); deaths++) {
                if (Instant.now().isBefore(end)) continue;
                System.out.println("the message came again after each of " + deaths + " lost connections");
                return false;
            }
            var queue = broker.locateQueue(QUEUE);
            System.out.printf(
                    "after %d lost connections the message did not come again: %d consumers, %d in delivery%n",
                    deaths, queue.getConsumerCount(), queue.getDeliveringCount());
            broker.stop();
            broker = start(folder, url);
            System.out.println("after a restart it " + (receiveAndDie(locator) ? "is delivered" : "is still missing"));
            return true;
        } finally {
            broker.stop();
        }
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static ActiveMQServer start(Path folder, String url) throws Exception {
        var config = new ConfigurationImpl()
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setJournalType(JournalType.NIO)
                .setMaxDiskUsage(-1)
                .addAddressSetting("#", new AddressSettings().setMaxDeliveryAttempts(-1))
                .addAcceptorConfiguration("clients", url);
        config.setBrokerInstance(folder.toFile());
        ActiveMQServer broker = ActiveMQServers.newActiveMQServer(config);
        broker.start();
        return broker;
    }

    private static void send(ServerLocator locator) throws Exception {
        try (var connection = locator.createSessionFactory();
                var session = connection.createSession()) {
            session.createProducer(QUEUE).send(session.createMessage(true));
        }
    }

    /** Returns whether the message came. The transaction is never committed. */
    private static boolean receiveAndDie(ServerLocator locator) throws Exception {
        try (var connection = locator.createSessionFactory()) {
            var session = connection.createSession(false, false, 0).start();
            ClientMessage message = session.createConsumer(QUEUE).receive(REDELIVERY_MS);
            if (message == null) return false;
            message.acknowledge();
            connection.getConnection().getTransportConnection().close();
            connection.cleanup();
            return true;
        }
    }
}
