package exchange.protocol;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import kit.text.Secrets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConversationTest {
    private static final InetSocketAddress SERVER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9092);
    private static final byte[] POSTGRES_LOGIN = {0, 0, 0, 9, 0, 3, 0, 0, 0};

    private final Dependency dependency = new Dependency();
    private final Conversation conversation = new Conversation(SERVER, 20_000, dependency);

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] postgres(char type, String body) {
        return Bytes.concat(bytes("" + type), Ints.toByteArray(body.length() + 4), bytes(body));
    }

    private static byte[] mysql(int sequence, String body) {
        return Bytes.concat(new byte[] {(byte) body.length(), 0, 0, (byte) sequence}, bytes(body));
    }

    private String label(byte[]... messages) {
        return conversation.requested(Bytes.concat(messages)).label();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "/* from app */ Insert Into \"orders\" values ('from hunter')|INSERT orders",
                "select 'it\\'s from hunter' from `cart`|SELECT cart",
                "update shop.run7_stock set n = 1|UPDATE shop.#",
                "alter role a password $$ from hunter $$|ALTER",
                "select 'from hunter|SELECT"
            })
    void sqlIsLabelledWithoutItsValues(String sql, String expected) {
        assertThat(new SqlLabels().executed(sql), is(expected));
    }

    @ParameterizedTest
    @CsvSource({"AUTH hunter:two,login", "set cart:17 hunter,SET cart:#", "GET hunter,GET"})
    void redisIsLabelledWithoutItsValues(String command, String expected) {
        List<String> words = List.of(command.split(" "));
        assertThat(
                label(bytes("*" + words.size() + "\r\n"
                        + words.stream()
                                .map(it -> "$" + it.length() + "\r\n" + it + "\r\n")
                                .collect(Collectors.joining()))),
                is(expected));
    }

    @Test
    void httpIsLabelledWithoutIdsSecretsOrQuery() {
        Secrets.keep("opensesame");
        assertThat(
                label(bytes("POST /v1/orders/17/opensesame/xKqPzRtW?key=hunter HTTP/1.1\r\n\r\n")),
                is("POST /v1/orders/#/#/#"));
        assertThat(conversation.isInterim(conversation.answered(bytes("HTTP/1.1 100 Continue\r\n\r\n"))), is(true));
        assertThat(label(bytes("the body")), is(""));
    }

    @Test
    void aPreparedStatementOfPostgresKeepsItsLabel() {
        assertThat(label(POSTGRES_LOGIN), is("login"));
        assertThat(label(postgres('p', "hunter\0"), postgres('P', "s1\0delete from jobs\0\0\0")), is(""));
        assertThat(
                label(postgres('Q', "begin\0"), postgres('B', "\0s1\0"), postgres('S', "")), is("BEGIN, DELETE jobs"));
        byte[] commit = postgres('Q', "commit\0");
        assertThat(conversation.requested(Arrays.copyOf(commit, 7)).bytes().remaining(), is(0));
        assertThat(
                conversation.requested(Arrays.copyOfRange(commit, 7, commit.length)),
                is(new Conversation.Request("COMMIT after DELETE jobs", ByteBuffer.wrap(commit))));
    }

    @Test
    void aPreparedStatementOfMySqlKeepsItsLabel() {
        conversation.answered(mysql(0, "\n10.11\0"));
        assertThat(label(mysql(1, "\1\2\0\0user")), is("login"));
        assertThat(label(mysql(0, "\026delete from jobs")), is(""));
        conversation.answered(mysql(1, "\0\7\0\0\0\0\0"));
        assertThat(label(mysql(0, "\027\7\0\0\0")), is("DELETE jobs"));
        assertThat(label(mysql(0, "\3commit")), is("COMMIT after DELETE jobs"));
    }

    @Test
    void tlsIsSplitByTurns() {
        assertThat(label(Ints.toByteArray(8), Ints.toByteArray(80_877_103)), is(""));
        conversation.answered(bytes("S"));
        assertThat(label(bytes("\026\3\1hello")), is("request 1"));
        assertThat(label(bytes("more")), is(""));
        conversation.answered(bytes("hello"));
        assertThat(label(bytes("more")), is("request 2"));
    }

    @Test
    void anyBytesPassUnchanged() {
        var random = new SplittableRandom(1);
        List<byte[]> openings = List.of(
                POSTGRES_LOGIN, bytes("*1\r\n"), bytes("GET / HTTP/1.1\r\n"), bytes("\0\0\0\n\0\022\0\0\0\0\0\1\0\0"));
        for (int run = 0; run < 2000; run++) {
            var fresh = new Conversation(SERVER, 1, new Dependency());
            if (run % 5 == 0) fresh.answered(mysql(0, "\n10.11\0"));
            ByteBuffer sent = ByteBuffer.allocate(200);
            ByteBuffer passed = ByteBuffer.allocate(200);
            for (int i = 0; i < 6; i++) {
                byte[] chunk = i == 0
                        ? openings.get(run % 4)
                        : bytes(random.ints(random.nextInt(1, 20), 0, 12)
                                .mapToObj(at -> "" + "\0\0\0\0\5\377QB$*1\n".charAt(at))
                                .collect(Collectors.joining()));
                sent.put(chunk);
                passed.put(fresh.requested(chunk).bytes());
            }
            assertThat(passed.put(fresh.flush().bytes()).flip(), is(sent.flip()));
        }
    }

    private static byte[] kafka(String body) {
        return Bytes.concat(Ints.toByteArray(body.length()), bytes(body));
    }

    @ParameterizedTest
    @CsvSource({"0,Produce", "3,Metadata", "10,FindCoordinator"})
    void kafkaMayBeginWithAnyRequest(int api, String expected) {
        byte[] request = kafka("\0" + (char) api + "\0\0\0\0\0\1\0\3app\0\0\0\0");
        assertThat(label(request, request), is(expected));
        byte[] withoutClientId = kafka("\0\0\0\0\0\0\0\1\0\0");
        assertThat(
                new Conversation(SERVER, 1, dependency)
                        .requested(withoutClientId)
                        .label(),
                is("Produce"));
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1,false", "localhost,true", "broker.example.org,false", "kafka,true"})
    void kafkaMetadataNamesTheProxy(String advertised, boolean compact) {
        assertThat(label(kafka("\0\3\0\1\0\0\0\1\0\0")), is("Metadata"));
        assertThat(
                conversation.answered(metadata(advertised, SERVER.getPort(), compact)),
                is(metadata("127.0.0.1", 20_000, compact)));
    }

    private static byte[] metadata(String host, int port, boolean compact) {
        String length = compact ? "" + (char) (host.length() + 1) : "\0" + (char) host.length();
        return kafka("\0\0\0\1\0\0\0\1\0\0\0\0" + length + host
                + new String(Ints.toByteArray(port), StandardCharsets.ISO_8859_1) + "\0\0");
    }
}
