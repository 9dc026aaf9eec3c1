package systems.s3;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import systems.s3.TinyS3.Mistake;

/** What a case made on somebody's server goes, and nothing else. */
class MadeOnS3Test {
    private static String what(TinyS3 server, String bucket, String prefix) {
        return String.join("\t", server.url(), bucket, "us-east-1", "id", "secret", prefix, "");
    }

    private static TinyS3 filled() throws IOException {
        var server = new TinyS3(Mistake.NONE);
        for (String path : new String[] {
            "casebook-1/",
            "casebook-1/a",
            "casebook-1/b/c d",
            "theirs/",
            "theirs/a",
            "theirs/casebook-2/x",
            "theirs/casebook-20"
        }) server.put(path, "");
        return server;
    }

    @Test
    void aBucketOfACaseGoesWithAllThatItHolds() throws IOException {
        try (var server = filled()) {
            new MadeOnS3().remove(what(server, "casebook-1", ""));
            assertThat(
                    server.objects.keySet(),
                    contains("theirs/", "theirs/a", "theirs/casebook-2/x", "theirs/casebook-20"));
        }
    }

    @Test
    void inABucketOfOthersOnlyTheCasesCornerGoes() throws IOException {
        try (var server = filled()) {
            new MadeOnS3().remove(what(server, "theirs", "casebook-2/"));
            assertThat(
                    server.objects.keySet(),
                    contains(
                            "casebook-1/",
                            "casebook-1/a",
                            "casebook-1/b/c d",
                            "theirs/",
                            "theirs/a",
                            "theirs/casebook-20"));
        }
    }

    @Test
    void aBucketOfOthersIsNeverRemoved() throws IOException {
        try (var server = filled()) {
            assertThrows(IllegalArgumentException.class, () -> new MadeOnS3().remove(what(server, "theirs", "")));
            assertThat(server.objects.keySet(), hasItem("theirs/a"));
        }
    }
}
