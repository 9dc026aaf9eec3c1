package systems.fetchbox;

import systems.protobuf.Proto;

/** The message of a task in the making, by a producer other than the API (docs/contracts/pipeline.md#messages): what it must have, and what it hints at. */
public final class TaskMessage {
    private final Proto.Builder out = Proto.with();

    private TaskMessage() {}

    public static TaskMessage of(String jobId, String jobType, String resourceId, String url) {
        var made = new TaskMessage();
        made.out.text(1, jobId).text(2, jobType).text(3, resourceId).text(4, url);
        return made;
    }

    public TaskMessage header(String name, String value) {
        return with(5, Proto.with().text(1, name).text(2, value));
    }

    /** By this pool of proxies. */
    public TaskMessage by(String pool) { return with(6, Proto.with().text(1, pool)); }

    public TaskMessage storedIn(String bucket, String keyPrefix) {
        return with(7, Proto.with().text(1, bucket).text(2, keyPrefix));
    }

    /** As a tag, and as the hint that is there for it. */
    public TaskMessage contentType(String type) {
        var tag = Proto.with().text(1, "content_type").text(2, type);
        return with(8, Proto.with().message(1, tag).text(3, type));
    }

    private TaskMessage with(int field, Proto.Builder message) {
        out.message(field, message);
        return this;
    }

    public byte[] bytes() { return out.toBytes(); }
}
