package systems.s3;

import http.Percent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.ListPartsResponse;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/** An upload in parts, by the AWS SDK. It remembers what was sent, and names it when it is completed. */
public final class PartedUpload {
    /** Of each part but the last one. */
    public static final int LEAST_BYTES = 5 << 20;

    private static final int MOST_PAGES = 20; // of a server that goes round in circles
    private final JudgedBucket s3;
    private final String key;
    private final String id;
    private final List<CompletedPart> sent = new ArrayList<>();

    private PartedUpload(JudgedBucket s3, String key, String id) {
        this.s3 = s3;
        this.key = key;
        this.id = id;
    }

    /** @param more such as a type and metadata */
    public static PartedUpload begin(JudgedBucket s3, String key, Consumer<CreateMultipartUploadRequest.Builder> more) {
        return new PartedUpload(
                s3,
                key,
                s3.ask(s -> s.createMultipartUpload(
                                r -> more.accept(r.bucket(s3.name()).key(s3.key(key)))))
                        .orThrow()
                        .uploadId());
    }

    public static PartedUpload begin(JudgedBucket s3, String key) {
        return begin(s3, key, r -> {});
    }

    public String id() {
        return id;
    }

    /** A part that is sent again takes the place of the earlier one. */
    public SdkAnswer<UploadPartResponse> part(int number, byte[] body) {
        var answer = s3.ask(s -> s.uploadPart(
                r -> r.bucket(s3.name()).key(s3.key(key)).uploadId(id).partNumber(number),
                RequestBody.fromBytes(body)));
        named(number, answer.value(UploadPartResponse::eTag));
        return answer;
    }

    /** A part of one byte, by a plain request: several clients may send some at a time. It is not named when the upload is completed. */
    public void tinyPart(int number) {
        s3.signed("PUT", key)
                .query("partNumber=" + number + "&uploadId=" + Percent.query(id))
                .body("x")
                .send();
    }

    /** Names a part as if it had been sent. */
    public void named(int number, String etag) {
        sent.removeIf(p -> p.partNumber() == number);
        sent.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
    }

    /** By all parts, in the order of their numbers. */
    public SdkAnswer<CompleteMultipartUploadResponse> complete() {
        return complete(sent.stream()
                .sorted(Comparator.comparing(CompletedPart::partNumber))
                .toList());
    }

    /** As they were sent, whatever their numbers. */
    public SdkAnswer<CompleteMultipartUploadResponse> completeAsSent() {
        return complete(sent);
    }

    private SdkAnswer<CompleteMultipartUploadResponse> complete(List<CompletedPart> parts) {
        return s3.ask(s -> s.completeMultipartUpload(
                r -> r.bucket(s3.name()).key(s3.key(key)).uploadId(id).multipartUpload(u -> u.parts(parts))));
    }

    /** A page of its parts as the server lists them. @param after the number of the last one before it */
    public SdkAnswer<ListPartsResponse> page(int after) {
        return s3.ask(s -> s.listParts(
                r -> r.bucket(s3.name()).key(s3.key(key)).uploadId(id).partNumberMarker(after)));
    }

    /** The numbers of its parts as the server lists them, page by page. */
    public List<Integer> listed() {
        List<Integer> numbers = new ArrayList<>();
        Integer after = 0;
        for (int pages = 0; pages < MOST_PAGES && after != null; pages++) {
            SdkAnswer<ListPartsResponse> page = page(after);
            if (page.result() == null) break;
            page.result().parts().forEach(part -> numbers.add(part.partNumber()));
            after = Boolean.TRUE.equals(page.result().isTruncated())
                    ? page.result().nextPartNumberMarker()
                    : null;
        }
        return numbers;
    }

    public SdkAnswer<?> abort() {
        return s3.ask(s ->
                s.abortMultipartUpload(r -> r.bucket(s3.name()).key(s3.key(key)).uploadId(id)));
    }
}
