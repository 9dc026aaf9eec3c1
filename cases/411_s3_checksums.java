///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A checksum that comes with an upload is compared with its body: a right one is taken, a wrong one leaves all as it was.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Checksums
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 43 crc32.taken 44 crc32.* 45 crc32c.* sha1.* sha256.* 46 crc64nvme.* 47 md5.* 48 no-md5.* 51 signed-body.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import http.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import kit.Case;
import kit.Digests;
import org.hamcrest.Matcher;
import systems.s3.JudgedBucket;
import systems.s3.SdkAnswer;
import systems.s3.SignedRequest;

class S3Checksums {
    static void main(String[] args) {
        Case.run(args, S3Checksums::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Checksums(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    private static final byte[] DIGITS =
            "123456789".getBytes(StandardCharsets.US_ASCII); // the check values of CRCs are made of them

    static void check(Case c) {
        var run = new S3Checksums(c);
        c.step("each checksum is compared with the body", run::checksums);
        c.step("so is the MD5 that older clients send", run::md5);
        c.step("and the digest that was signed", run::signed);
    }

    void checksums() throws Exception {
        judged("crc32", "y/Q5Jg==", "AAAAAA==");
        judged("crc32c", "4waSgw==", "AAAAAA==");
        judged("sha1", "98O8HYCOBHMq32eZZczDTKeuNEE=", "AAAAAAAAAAAAAAAAAAAAAAAAAAA=");
        judged(
                "sha256",
                "FeKw08M4keuw8e9gnsQZQgwg4yDOlMZfvIwzEkSOsiU=",
                Base64.getEncoder().encodeToString(new byte[32]));
        SdkAnswer<?> first = s3.put("crc64nvme", DIGITS, r -> r.checksumCRC64NVME("rosUhgp5mIg="));
        s3.whereOffered("crc64nvme", first, () -> judged("crc64nvme", "rosUhgp5mIg=", "AAAAAAAAAAA="));
    }

    private void judged(String name, String right, String wrong) {
        c.check(
                name + ".taken",
                upload(name, DIGITS)
                        .header("x-amz-checksum-" + name, right)
                        .send()
                        .status(),
                is(200));
        refused(name, "x-amz-checksum-" + name, wrong, startsWith("400 "));
    }

    private SignedRequest upload(String key, byte[] body) {
        return s3.signed("PUT", key).body(body);
    }

    /** Whatever was there before stays. */
    private void refused(String key, String header, String value, Matcher<String> how) {
        Reply put = upload(key, c.bytes(9)).header(header, value).send();
        c.check(key + ".refused", put.status() + " " + s3.errorCode(put), how);
        c.check(key + ".refused-changes-nothing", s3.bytes(key), sameBytes(DIGITS));
    }

    void md5() {
        c.check(
                "md5.taken",
                upload("md5", DIGITS)
                        .header("content-md5", Base64.getEncoder().encodeToString(Digests.md5(DIGITS)))
                        .send()
                        .status(),
                is(200));
        refused(
                "md5",
                "content-md5",
                Base64.getEncoder().encodeToString(Digests.md5(new byte[1])),
                is("400 BadDigest"));
        s3.store("no-md5", DIGITS);
        refused("no-md5", "content-md5", "abc", is("400 InvalidDigest"));
    }

    void signed() {
        s3.store("signed-body", DIGITS);
        refused("signed-body", "x-amz-content-sha256", Digests.sha256(DIGITS), startsWith("400 "));
    }
}
