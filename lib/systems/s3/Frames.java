package systems.s3;

import http.Listener;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kit.cleanup.CommandEnd;
import software.amazon.awssdk.core.ResponseBytes;

/** Whether a server reads the frames and checksums in which SDKs wrap uploads. Some refuse one in ten, so that several are tried, once for each server. */
final class Frames {
    private static final int TRIES = 40;
    private static final Map<String, Boolean> TAKEN = new ConcurrentHashMap<>();

    static {
        CommandEnd.thenForget(TAKEN::clear);
    }

    private Frames() {}

    /** @param key under which it is tried; nothing stays there */
    static boolean taken(S3Bucket bucket, String key) {
        return TAKEN.computeIfAbsent(bucket.endpoint(), server -> tried(bucket, key));
    }

    private static boolean tried(S3Bucket bucket, String key) {
        try (var sdk = new S3Sdk("s3", bucket, Listener.NONE)) {
            boolean taken = true;
            for (int i = 0; i < TRIES && taken; i++)
                taken = sdk.put(bucket.name(), key, text(i)).status() == 200;
            byte[] last = sdk.get(bucket.name(), key).value(ResponseBytes::asByteArray);
            sdk.delete(bucket.name(), key);
            return taken && Arrays.equals(last, text(TRIES - 1));
        }
    }

    private static byte[] text(int i) {
        return ("upload " + i).getBytes(StandardCharsets.UTF_8);
    }
}
