package systems.products.chronik;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import cluster.Port;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;
import systems.log.LogAdmin;
import systems.log.LogAdmin.Partition;

class MetadataAdminTest {
    private static final short VERSION = 12;

    /** Lists brokers 11 and 12 and the topic {@code led}, whose partition is led by 12; 13 is a replica that no broker answers for. */
    private static MetadataResponseData listing() {
        var all = new MetadataResponseData();
        for (int id : new int[] {11, 12}) all.brokers().add(new MetadataResponseBroker().setNodeId(id).setHost("127.0.0.1").setPort(9000 + id));
        var partition = new MetadataResponsePartition().setLeaderId(12).setReplicaNodes(List.of(11, 12, 13)).setIsrNodes(List.of(11, 12));
        all.topics().add(new MetadataResponseTopic().setName("led").setPartitions(List.of(partition)));
        return all;
    }

    /** Answers every connection's first request by the listing. */
    private static ServerSocket node() throws IOException {
        var server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) try (var client = server.accept()) {
                var in = new DataInputStream(client.getInputStream());
                ByteBuffer asked = ByteBuffer.wrap(in.readNBytes(in.readInt()));
                RequestHeader header = RequestHeader.parse(asked);
                if (header.apiKey() != ApiKeys.METADATA) continue; // the library's own thread looks around, too
                assertThat(MetadataRequest.parse(new org.apache.kafka.common.protocol.ByteBufferAccessor(asked), VERSION).isAllTopics(), is(true));
                ByteBuffer head = MessageUtil.toByteBufferAccessor(header.toResponseHeader().data(), header.toResponseHeader().headerVersion()).buffer();
                ByteBuffer body = MessageUtil.toByteBufferAccessor(listing(), VERSION).buffer();
                client.getOutputStream().write(ByteBuffer.allocate(4 + head.remaining() + body.remaining()).putInt(head.remaining() + body.remaining()).put(head).put(body).array());
            } catch (IOException | AssertionError e) {
                // no answer
            }
        });
        return server;
    }

    private static Map<String, Partition> described(String topic, String... addresses) throws Exception {
        try (var admin = new MetadataAdmin(id -> id - 10, String.join(",", addresses), LogAdmin.LIMIT)) {
            return admin.describe(List.of(topic));
        }
    }

    @Test void topicsAreDescribedByTheListing() throws Exception {
        try (var node = node()) {
            Partition told = described("led", "127.0.0.1:" + node.getLocalPort()).get("led-0");
            assertThat(told.leader(), is(Optional.of(2)));
            assertThat("a replica without a broker is none", told.replicas(), containsInAnyOrder(1, 2));
            assertThat(told.inSync(), containsInAnyOrder(1, 2));
        }
    }

    @Test void nextNodeIsAskedWhenOneDoesNotAnswer() throws Exception {
        try (var node = node(); var dead = Port.free()) {
            assertThat(described("led", dead.address(), "127.0.0.1:" + node.getLocalPort()), hasKey("led-0"));
        }
    }

    @Test void topicThatNobodyListsIsUnknown() throws Exception {
        try (var node = node()) {
            String address = "127.0.0.1:" + node.getLocalPort();
            assertThrows(UnknownTopicOrPartitionException.class, () -> described("other", address));
        }
    }
}
