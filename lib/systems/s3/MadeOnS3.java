package systems.s3;

import http.Listener;
import http.NoAnswer;
import http.Reply;
import java.util.List;
import kit.Case;
import kit.Removal;
import kit.SetupError;
import kit.cleanup.Lifeline;

/**
 * What a case made on a server that outlives it: a bucket, or the objects with a prefix in a bucket of somebody else. It is removed by the case, or by the reaper
 * when the case was killed. Everything goes: objects, their versions, and uploads that never ended.
 */
public final class MadeOnS3 implements Removal {
    private static final int ROUNDS = 1000; // a server that never runs out of keys to delete deletes none

    /** Removes it when the case ends, also by kill -9. The prefix is empty for a bucket of the case's own. */
    public static void removeAtEnd(Case c, S3Bucket bucket, String prefix) {
        String what = tell(bucket, prefix);
        c.closeAtEnd(() -> {
            try {
                new MadeOnS3().remove(what);
            } catch (SetupError e) { // a server that cannot delete has failed a check already
                c.note("left behind, to be removed by hand: " + e.getMessage());
            }
        });
    }

    static String tell(S3Bucket bucket, String prefix) {
        String what = String.join(
                "\t",
                bucket.endpoint(),
                bucket.name(),
                bucket.region(),
                bucket.accessKeyId(),
                bucket.secretAccessKey(),
                prefix,
                bucket.sessionToken());
        Lifeline.get().made(MadeOnS3.class, what);
        return what;
    }

    /** @throws SetupError when something stays */
    @Override
    public void remove(String what) {
        String[] words = what.split("\t", -1);
        var bucket = new S3Bucket(words[0], words[1], words[2], words[3], words[4], words[6]);
        String prefix = words[5];
        if (prefix.isEmpty() && !bucket.name().startsWith(JudgedBucket.OURS))
            throw new IllegalArgumentException(bucket + " was not made by a case");
        try (var objects = new S3Objects(bucket, Listener.NONE)) {
            empty(objects, prefix);
            if (prefix.isEmpty()) dropped(bucket, objects.ask("DELETE", "", ""));
        } catch (NoAnswer e) {
            throw new SetupError(bucket + " stays: " + e.getMessage(), e);
        }
        Lifeline.get().removed(MadeOnS3.class, what);
    }

    private static void dropped(S3Bucket bucket, Reply gone) {
        if (gone.status() != 204 && gone.status() != 200 && gone.status() != 404)
            throw new SetupError("bucket " + bucket + " stays: " + gone);
    }

    private static void empty(S3Objects objects, String prefix) {
        for (int i = 0; i < ROUNDS; i++)
            if (uploads(objects, prefix) + keys(objects, prefix) + versions(objects, prefix) == 0) return;
    }

    private static int uploads(S3Objects objects, String prefix) {
        S3Document list = S3Document.of(objects.ask("GET", "", "uploads"));
        return deleted(objects, prefix, list.texts("Upload", "Key"), "uploadId", list.texts("Upload", "UploadId"));
    }

    private static int keys(S3Objects objects, String prefix) {
        List<String> keys = S3Document.of(objects.ask("GET", "", S3Objects.query("prefix", prefix)))
                .keys();
        return deleted(objects, prefix, keys, "", keys);
    }

    /** None on servers that know no versions; there, the request may be taken for a list of objects. */
    private static int versions(S3Objects objects, String prefix) {
        S3Document list = S3Document.of(objects.ask("GET", "", S3Objects.query("prefix", prefix) + "&versions"));
        return deleted(objects, prefix, list.texts("Version", "Key"), "versionId", list.texts("Version", "VersionId"))
                + deleted(
                        objects,
                        prefix,
                        list.texts("DeleteMarker", "Key"),
                        "versionId",
                        list.texts("DeleteMarker", "VersionId"));
    }

    /** How many went. Whatever the server lists, only what has the prefix is touched. */
    private static int deleted(S3Objects objects, String prefix, List<String> keys, String by, List<String> ids) {
        int gone = 0;
        for (int i = 0; i < keys.size(); i++) {
            if (!keys.get(i).startsWith(prefix) || i >= ids.size()) continue;
            Reply reply = objects.ask("DELETE", keys.get(i), by.isEmpty() ? "" : S3Objects.query(by, ids.get(i)));
            if (reply.status() / 100 == 2) gone++;
        }
        return gone;
    }
}
