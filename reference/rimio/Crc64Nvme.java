package rimio;

import java.util.zip.Checksum;

/** CRC-64/NVME, the checksum that newer SDKs prefer; the JDK has none of 64 bits. Bits are reflected, start and end are inverted. */
final class Crc64Nvme implements Checksum {
    private static final long POLYNOMIAL = 0x9A6C9329AC4BC9B5L;
    private static final long[] TABLE = new long[256];

    static {
        for (var i = 0; i < TABLE.length; i++) {
            long rest = i;
            for (var bit = 0; bit < 8; bit++) rest = (rest & 1) == 0 ? rest >>> 1 : rest >>> 1 ^ POLYNOMIAL;
            TABLE[i] = rest;
        }
    }

    private long value = -1;

    @Override
    public void update(int next) {
        value = TABLE[(int) (value ^ next) & 0xFF] ^ value >>> 8;
    }

    @Override
    public void update(byte[] bytes, int from, int length) {
        for (var i = from; i < from + length; i++) update(bytes[i]);
    }

    @Override
    public long getValue() {
        return ~value;
    }

    @Override
    public void reset() {
        value = -1;
    }
}
