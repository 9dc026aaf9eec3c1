package systems.products.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.util.List;
import kit.Unchecked;

/** A message of Protocol Buffers, by the numbers of its fields. An absent field reads as its default. */
record Proto(UnknownFieldSet fields) {
    static Builder with() {
        return new Builder();
    }

    /** Adding a field again repeats it. */
    static final class Builder {
        private final UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();

        Builder number(int field, long value) {
            fields.mergeField(field, Field.newBuilder().addVarint(value).build());
            return this;
        }

        Builder flag(int field, boolean value) {
            return value ? number(field, 1) : this;
        }

        Builder text(int field, String value) {
            fields.mergeLengthDelimitedField(field, ByteString.copyFromUtf8(value));
            return this;
        }

        Builder message(int field, Builder value) {
            fields.mergeLengthDelimitedField(field, value.fields.build().toByteString());
            return this;
        }

        Proto build() {
            return new Proto(fields.build());
        }
    }

    long number(int field) {
        List<Long> values = fields.getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    boolean flag(int field) {
        return number(field) != 0;
    }

    String text(int field) {
        return bytes(field).toStringUtf8();
    }

    Proto message(int field) {
        return parse(bytes(field));
    }

    List<Proto> messages(int field) {
        return fields.getField(field).getLengthDelimitedList().stream()
                .map(Proto::parse)
                .toList();
    }

    private ByteString bytes(int field) {
        List<ByteString> values = fields.getField(field).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }

    private static Proto parse(ByteString bytes) {
        return new Proto(Unchecked.get(() -> UnknownFieldSet.parseFrom(bytes)));
    }
}
