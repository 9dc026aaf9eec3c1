package systems.s3;

import http.Reply;
import java.util.List;
import java.util.function.Function;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * What came of one call of the AWS SDK.
 *
 * @param result  what the caller gets; null when the SDK threw instead
 * @param error   what it threw, else null
 * @param replies of the server, in turn: more than one where the SDK asked again, unless it was told to come later
 */
public record SdkAnswer<T>(T result, SdkException error, List<Reply> replies) {

    /** The result, for somebody who does not judge the call. */
    public T orThrow() {
        if (error != null) throw error;
        return result;
    }

    /** Of the first reply, so that a repetition hides no failure; 0 when none came. */
    public int status() {
        return replies.isEmpty() ? 0 : replies.getFirst().status();
    }

    /** First value of a header of the first reply, or empty. */
    public String header(String name) {
        return replies.isEmpty() ? "" : replies.getFirst().header(name);
    }

    /** The code of an S3 error as the SDK tells it, such as {@code NoSuchKey}; empty when there is none. */
    public String errorCode() {
        return error instanceof AwsServiceException e
                        && e.awsErrorDetails() != null
                        && e.awsErrorDetails().errorCode() != null
                ? e.awsErrorDetails().errorCode()
                : "";
    }

    /** What the caller has to catch, such as {@code NoSuchKeyException}; empty when nothing was thrown. */
    public String thrown() {
        return error == null ? "" : error.getClass().getSimpleName();
    }

    /** A part of the result, such as {@code PutObjectResponse::eTag}; null where there is no result. */
    public <V> V value(Function<T, V> part) {
        return result == null ? null : part.apply(result);
    }
}
