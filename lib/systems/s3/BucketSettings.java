package systems.s3;

import http.Reply;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import kit.UsageError;

/** Checks that whatever a case writes into an existing bucket can be undone. */
final class BucketSettings {
    /** Settings that act on each new object, by Amazon's GetObjectLockConfiguration and GetBucket… operations. */
    private static final List<Setting> LASTING = List.of(
            new Setting("object-lock", "<DefaultRetention>", "s3:GetBucketObjectLockConfiguration"),
            new Setting("notification", "<Event>|<EventBridgeConfiguration", "s3:GetBucketNotification"),
            new Setting("replication", "<Status>Enabled<", "s3:GetReplicationConfiguration"));

    /** The bucket has no such setting, or the server has no such feature. */
    private static final Set<Integer> ABSENT = Set.of(404, 405, 501);

    /** The same, from servers that answer 400. */
    private static final Pattern UNSUPPORTED =
            Pattern.compile("Invalid(Request|Argument)|NotImplemented|NotSupported|Unsupported.*|.*NotFound.*");

    private record Setting(String query, String active, String permission) {}

    private BucketSettings() {}

    /** Throws a {@link UsageError} if a setting is active or cannot be read. */
    static void requireHarmless(S3Bucket bucket, S3Objects objects) {
        String flag = "--s3-bucket " + bucket.name();
        for (Setting setting : LASTING) {
            Reply reply = objects.ask("GET", "", setting.query);
            if (!isConclusive(reply))
                throw new UsageError(flag + ": its " + setting.query + " configuration cannot be read ("
                        + (reply.status() + " " + S3Document.errorCode(reply)).strip()
                        + "), so writes may be irreversible; grant " + setting.permission
                        + " to these keys, or leave the flag out");
            if (Pattern.compile(setting.active).matcher(reply.text()).find())
                throw new UsageError(flag + ": its " + setting.query + " configuration acts on new"
                        + " objects, and cases cannot undo that; name another bucket, or leave the flag out");
        }
    }

    private static boolean isConclusive(Reply reply) {
        if (reply.status() == 400)
            return UNSUPPORTED.matcher(S3Document.errorCode(reply)).matches();
        return reply.status() / 100 == 2 || ABSENT.contains(reply.status());
    }
}
