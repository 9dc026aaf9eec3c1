package fetchbox;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads and writes the fields of docs/contracts/pipeline.md#messages by their numbers. */
final class Proto {
    static final class Malformed extends RuntimeException {
        Malformed(String message) {
            super(message, null, false, false);
        }
    }

    private Proto() {}

    /** Fields that have proto3's default are left out. */
    static final class Writer {
        private final UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();

        Writer number(int field, long value) {
            if (value != 0)
                fields.mergeField(field, Field.newBuilder().addVarint(value).build());
            return this;
        }

        Writer text(int field, String value) {
            return value.isEmpty() ? this : message(field, value.getBytes(StandardCharsets.UTF_8));
        }

        Writer texts(int field, List<String> values) {
            values.forEach(v -> message(field, v.getBytes(StandardCharsets.UTF_8)));
            return this;
        }

        Writer bytes(int field, byte[] value) {
            return value.length == 0 ? this : message(field, value);
        }

        Writer map(int field, Map<String, String> values) {
            values.forEach(
                    (k, v) -> message(field, new Writer().text(1, k).text(2, v).done()));
            return this;
        }

        /** Present even when it is empty. */
        Writer message(int field, byte[] value) {
            fields.mergeLengthDelimitedField(field, ByteString.copyFrom(value));
            return this;
        }

        byte[] done() {
            return fields.build().toByteArray();
        }
    }

    /** All fields of a message by number; unknown ones do no harm. */
    static final class Reader {
        private final UnknownFieldSet fields;

        /** @throws Malformed when it is no message */
        Reader(byte[] message) {
            try {
                fields = UnknownFieldSet.parseFrom(message);
            } catch (InvalidProtocolBufferException e) {
                throw new Malformed(e.getMessage());
            }
        }

        long number(int field) {
            List<Long> numbers = fields.getField(field).getVarintList();
            return numbers.isEmpty() ? 0 : numbers.getLast();
        }

        byte[] bytes(int field) {
            List<byte[]> values = all(field);
            return values.isEmpty() ? new byte[0] : values.getLast();
        }

        String text(int field) {
            return new String(bytes(field), StandardCharsets.UTF_8);
        }

        List<byte[]> all(int field) {
            return fields.getField(field).getLengthDelimitedList().stream()
                    .map(ByteString::toByteArray)
                    .toList();
        }

        List<String> texts(int field) {
            return all(field).stream()
                    .map(b -> new String(b, StandardCharsets.UTF_8))
                    .toList();
        }

        Map<String, String> map(int field) {
            Map<String, String> map = new LinkedHashMap<>();
            for (byte[] entry : all(field)) {
                var pair = new Reader(entry);
                map.put(pair.text(1), pair.text(2));
            }
            return map;
        }
    }
}
