package systems.s3;

import static org.hamcrest.Matchers.*;

import http.NoAnswer;
import http.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import kit.Case;
import kit.Few;
import kit.Together;

/** Objects of one letter each, whose keys say how long they are: whatever is left of them when their server goes down can be judged. */
public final class LetterObjects {
    private static final int WRITERS = 3;
    private static final int BEFORE_THE_END = 40;
    private static final int SMALL = 1000;
    private static final int LARGE = 400_000;
    /** Some servers answer before they have found their data. */
    private static final Duration BACK = Duration.ofSeconds(15);

    private final JudgedBucket s3;
    /** By their keys, what their ETags are. */
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();

    private LetterObjects(JudgedBucket s3) {
        this.s3 = s3;
    }

    /** Clients write until their server goes down; it is started again, and what is there is judged. @param what is done to it; @param down does it */
    public static void judgeAcross(Case c, JudgedBucket s3, String what, Runnable down) {
        var objects = new LetterObjects(s3);
        c.step(what + " while clients write", () -> {
            objects.writeUntil(down);
            s3.startAgain();
        });
        c.step("what it acknowledged is there, and nothing is torn", () -> {
            c.checkWithin(BACK, "acknowledged.are-there", objects::lost, is(empty()));
            c.check("under-way.is-whole-or-absent", objects.torn(), is(empty()));
        });
    }

    private void writeUntil(Runnable end) {
        Together.share(WRITERS + 1, WRITERS + 1, i -> {
            if (i < WRITERS) write(i);
            else {
                while (acknowledged.size() < BEFORE_THE_END) LockSupport.parkNanos(5_000_000);
                end.run();
            }
        });
    }

    private void write(int writer) {
        try {
            for (int i = 0; ; i++) {
                int length = i % 4 == 0 ? LARGE : SMALL;
                byte[] body = new byte[length];
                Arrays.fill(body, (byte) ('a' + i % 26));
                String key = writer + "-" + i + "-" + length;
                acknowledged.put(key, s3.store(key, body));
            }
        } catch (NoAnswer gone) {
            // the server was taken away
        }
    }

    /** What was acknowledged and is not there as it was written, with the status of a read. */
    private List<String> lost() {
        List<String> lost = new ArrayList<>();
        new TreeMap<>(acknowledged).forEach((key, etag) -> {
            Reply read = s3.signed("GET", key).send();
            if (!read.header("etag").equals(etag) || !isWhole(key, read.body())) lost.add(key + ": " + read.status());
        });
        return Few.of(lost);
    }

    /** Whatever is listed and is not whole, also under a key that nobody wrote. */
    private List<String> torn() {
        List<String> torn = new ArrayList<>();
        for (String key : s3.keys("")) {
            byte[] body = s3.signed("GET", key).send().body();
            if (!isWhole(key, body)) torn.add(key + ": " + body.length + " bytes");
        }
        return Few.of(torn);
    }

    private static boolean isWhole(String key, byte[] body) {
        byte[] whole = body.clone();
        if (body.length > 0) Arrays.fill(whole, (byte) ('a' + Integer.parseInt(key.split("-")[1]) % 26));
        return key.endsWith("-" + body.length) && Arrays.equals(body, whole);
    }
}
