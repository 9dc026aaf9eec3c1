///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Lists that are longer than a page go on where they ended, of keys as of parts.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3LongLists
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS lists
//CLAUSES 63 keys.* 88 parts.*

import static org.hamcrest.Matchers.*;

import kit.Case;
import kit.Together;
import systems.s3.JudgedBucket;
import systems.s3.PartedUpload;

class S3LongLists {
    static void main(String[] args) {
        Case.run(args, S3LongLists::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3LongLists(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    private static final int MANY = 1003;
    private static final int CLIENTS = 4;

    static void check(Case c) {
        var run = new S3LongLists(c);
        c.step("a page has at most a thousand keys", run::keys);
        c.step("or a thousand parts", run::parts);
    }

    void keys() {
        Together.share(CLIENTS, MANY, i -> s3.store("k/" + i, new byte[] {1}));
        c.check("keys.of-one-page", s3.keys(s3.list("k/", r -> {})).size(), lessThanOrEqualTo(1000));
        c.check("keys.of-all-pages", s3.keys("k/").stream().distinct().count(), is((long) MANY));
    }

    void parts() {
        var upload = PartedUpload.begin(s3, "parts");
        Together.share(CLIENTS, MANY, i -> upload.tinyPart(i + 1));
        c.check("parts.of-one-page", upload.page(0).value(p -> p.parts().size()), lessThanOrEqualTo(1000));
        c.check("parts.of-all-pages", upload.listed().stream().distinct().count(), is((long) MANY));
        upload.abort();
    }
}
