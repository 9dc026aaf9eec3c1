package systems.own;

import history.Entry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kit.Unchecked;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import systems.log.Payload;

/** A record with key, value and headers, as the bytes that a log of one's own is given. @param key may be null, as may be the value */
record Packed(byte[] key, byte[] value, List<Header> headers) {
    byte[] bytes() {
        var all = new ByteArrayOutputStream();
        var out = new DataOutputStream(all);
        Unchecked.run(() -> {
            write(out, key);
            write(out, value);
            out.writeInt(headers.size());
            for (Header h : headers) {
                out.writeUTF(h.key());
                write(out, h.value());
            }
        });
        return all.toByteArray();
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes == null ? -1 : bytes.length);
        if (bytes != null) out.write(bytes);
    }

    /** What is no such record, since somebody else wrote it or it was changed, is the value of one without a name. */
    static Packed of(byte[] bytes) {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        try {
            byte[] key = field(in);
            byte[] value = field(in);
            List<Header> headers = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) headers.add(new RecordHeader(in.readUTF(), field(in)));
            if (in.available() == 0) return new Packed(key, value, headers);
        } catch (IOException e) {
            // too short
        }
        return new Packed(null, bytes, List.of());
    }

    private static byte[] field(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < -1 || length > in.available()) throw new IOException(length + " bytes");
        return length < 0 ? null : in.readNBytes(length);
    }

    /** In the history, which knows no terms of single records. */
    Entry at(long place) {
        return Payload.entry(place, key, value, headers, -1);
    }
}
