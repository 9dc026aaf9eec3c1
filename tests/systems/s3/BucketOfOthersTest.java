package systems.s3;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import http.Relay;
import http.Upstream.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import kit.UsageError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bucket of {@code --s3-bucket} is refused where a write cannot be taken back. */
class BucketOfOthersTest {
    /** Looks at a bucket that has this configuration, and returns the methods of all requests. */
    private static List<String> look(String setting, int status, String content) throws IOException {
        byte[] body = ("<Configuration>" + content + "</Configuration>").getBytes(StandardCharsets.UTF_8);
        try (var server = new TinyS3(TinyS3.Mistake.NONE);
                var relay = new Relay(server.url())) {
            server.put("theirs/", "");
            relay.disguise(real ->
                    r -> r.query().startsWith(setting) ? Answer.bare(status).with(body) : real.ask(r));
            JudgedServer.requireAnswer(new S3Bucket(relay.url(), "theirs", "us-east-1", "id", "secret", ""));
            return relay.takeAsked().stream()
                    .map(Relay.Asked::method)
                    .distinct()
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "object-lock, <Rule><DefaultRetention><Days>1</Days></DefaultRetention></Rule>",
        "notification, <QueueConfiguration><Event>s3:ObjectCreated:*</Event></QueueConfiguration>",
        "notification, <EventBridgeConfiguration/>",
        "replication, <Rule><Status>Enabled</Status></Rule>"
    })
    void lastingEffectsAreRefused(String setting, String content) {
        assertThat(
                assertThrows(UsageError.class, () -> look(setting, 200, content))
                        .getMessage(),
                stringContainsInOrder("--s3-bucket theirs", setting, "name another bucket"));
    }

    @ParameterizedTest
    @CsvSource({
        "object-lock, 200, <ObjectLockEnabled>Enabled</ObjectLockEnabled>",
        "notification, 200, ''",
        "notification, 501, <Code>NotImplemented</Code>",
        "object-lock, 404, <Code>ObjectLockConfigurationNotFoundError</Code>",
        "replication, 200, <Rule><Status>Disabled</Status></Rule>"
    })
    void otherBucketsAreTakenWithoutAWrite(String setting, int status, String content) throws IOException {
        assertThat(look(setting, status, content), contains("GET"));
    }

    @ParameterizedTest
    @CsvSource({
        "object-lock, 403, s3:GetBucketObjectLockConfiguration",
        "notification, 403, s3:GetBucketNotification",
        "replication, 500, s3:GetReplicationConfiguration"
    })
    void unreadableSettingsAreRefused(String setting, int status, String permission) {
        assertThat(
                assertThrows(UsageError.class, () -> look(setting, status, "")).getMessage(),
                stringContainsInOrder("--s3-bucket theirs", setting, "" + status, permission));
    }
}
