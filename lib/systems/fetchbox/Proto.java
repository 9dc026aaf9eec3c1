package systems.fetchbox;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kit.Unchecked;

/** A message of proto3's wire format: its fields by number. A text that is no message has none. */
record Proto(UnknownFieldSet fields) {
    static Proto of(byte[] message) {
        var none = UnknownFieldSet.getDefaultInstance();
        return new Proto(Unchecked.orElse(none, () -> UnknownFieldSet.parseFrom(message)));
    }

    long number(int field) { return fields.getField(field).getVarintList().stream().reduce(0L, (first, last) -> last); }

    byte[] bytes(int field) { return all(field).stream().reduce(new byte[0], (first, last) -> last); }

    String text(int field) { return new String(bytes(field), StandardCharsets.UTF_8); }

    private List<byte[]> all(int field) {
        return fields.getField(field).getLengthDelimitedList().stream().map(ByteString::toByteArray).toList();
    }

    /** Of a map field, or of repeated pairs of two texts. */
    Map<String, String> map(int field) {
        Map<String, String> map = new LinkedHashMap<>();
        for (byte[] entry : all(field)) map.put(of(entry).text(1), of(entry).text(2));
        return map;
    }

    /** Takes one field after the other. */
    static final class Writer {
        private final UnknownFieldSet.Builder out = UnknownFieldSet.newBuilder();

        Writer number(int field, long value) { return add(field, Field.newBuilder().addVarint(value)); }

        Writer text(int field, String value) { return bytes(field, value.getBytes(StandardCharsets.UTF_8)); }

        Writer bytes(int field, byte[] value) {
            return add(field, Field.newBuilder().addLengthDelimited(ByteString.copyFrom(value)));
        }

        private Writer add(int field, Field.Builder value) {
            out.mergeField(field, value.build());
            return this;
        }

        byte[] done() { return out.build().toByteArray(); }
    }
}
