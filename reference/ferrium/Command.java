package ferrium;

import common.raft.Encodable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** One entry of the replicated log: sets and a delete are applied all at once or not at all. */
sealed interface Command extends Encodable {
    record Pair(String key, String value) {}

    record SetAll(List<Pair> pairs) implements Command {}

    record Delete(String key) implements Command {}

    static Command set(String key, String value) { return new SetAll(List.of(new Pair(key, value))); }

    @Override default void write(DataOutputStream out) throws IOException {
        switch (this) {
            case SetAll all -> {
                out.writeInt(all.pairs.size());
                for (var pair : all.pairs) {
                    write(out, pair.key);
                    write(out, pair.value);
                }
            }
            case Delete delete -> {
                out.writeInt(-1);
                write(out, delete.key);
            }
        }
    }

    static Command decoded(byte[] bytes) {
        return Encodable.decode(bytes, in -> {
            int count = in.readInt();
            if (count < 0) return new Delete(read(in));
            var pairs = new ArrayList<Pair>(count);
            for (int i = 0; i < count; i++) pairs.add(new Pair(read(in), read(in)));
            return new SetAll(pairs);
        });
    }

    /** With its length in front; UTF-8 in its plain form, so that NUL and 4-byte characters are what they are. */
    static void write(DataOutputStream out, String text) throws IOException {
        Encodable.writeBytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    static String read(DataInputStream in) throws IOException {
        return new String(Encodable.readBytes(in), StandardCharsets.UTF_8);
    }
}
