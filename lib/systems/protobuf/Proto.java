package systems.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kit.Unchecked;

/** A message of Protocol Buffers, by the numbers of its fields. An absent field reads as its default. */
public record Proto(UnknownFieldSet fields) {
    /** Bytes that are no message have no fields. */
    public static Proto orEmpty(byte[] message) {
        return new Proto(
                Unchecked.orElse(UnknownFieldSet.getDefaultInstance(), () -> UnknownFieldSet.parseFrom(message)));
    }

    public static Builder with() {
        return new Builder();
    }

    /** Adding a field again repeats it. */
    public static final class Builder {
        private final UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();

        public Builder number(int field, long value) {
            fields.mergeField(field, Field.newBuilder().addVarint(value).build());
            return this;
        }

        public Builder flag(int field, boolean value) {
            return value ? number(field, 1) : this;
        }

        public Builder text(int field, String value) {
            fields.mergeLengthDelimitedField(field, ByteString.copyFromUtf8(value));
            return this;
        }

        public Builder message(int field, Builder value) {
            fields.mergeLengthDelimitedField(field, value.fields.build().toByteString());
            return this;
        }

        public byte[] toBytes() {
            return fields.build().toByteArray();
        }

        public Proto build() {
            return new Proto(fields.build());
        }
    }

    public long number(int field) {
        List<Long> values = fields.getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    public boolean flag(int field) {
        return number(field) != 0;
    }

    public String text(int field) {
        return new String(bytes(field), StandardCharsets.UTF_8);
    }

    public Proto message(int field) {
        return orEmpty(bytes(field));
    }

    public List<Proto> messages(int field) {
        return fields.getField(field).getLengthDelimitedList().stream()
                .map(bytes -> orEmpty(bytes.toByteArray()))
                .toList();
    }

    /** A map field, or repeated pairs of two texts. */
    public Map<String, String> map(int field) {
        Map<String, String> map = new LinkedHashMap<>();
        for (Proto entry : messages(field)) map.put(entry.text(1), entry.text(2));
        return map;
    }

    public byte[] bytes(int field) {
        List<ByteString> values = fields.getField(field).getLengthDelimitedList();
        return values.isEmpty() ? new byte[0] : values.getLast().toByteArray();
    }
}
