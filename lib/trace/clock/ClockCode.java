package trace.clock;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import kit.Skipped;
import kit.TextFile;
import kit.os.OperatingSystem;

/** The machine code of an annotated listing, and its place in the vDSO, which is the same for every process. */
public final class ClockCode {
    private static final String PROCESSOR = System.getProperty("os.arch");
    private static final boolean ARM = PROCESSOR.equals("aarch64");
    public final byte[] bytes;
    private final Map<String, Integer> labels = new HashMap<>();
    public final int place;
    /** By the place of each function that tells the time: how it begins, and the jump that goes there instead. */
    public final Map<Integer, byte[][]> entries = new TreeMap<>();

    private final ByteBuffer image;

    /** The code of clock faults, from {@code clock-PROCESSOR.txt}. */
    public ClockCode() throws IOException {
        this(faultListing());
    }

    /** Each label of the listing that is named after a function of this kernel's vDSO replaces that function. */
    public ClockCode(String listing) throws IOException {
        bytes = assembled(listing);
        var own = new Vdso(ProcessHandle.current().pid());
        image = own.image();
        place = image.capacity() - bytes.length & -Long.BYTES;
        if (place < Vdso.used(image)) throw new Skipped("this kernel's vDSO has no room for the clock patch");
        for (String name : labels.keySet()) {
            OptionalInt function = Vdso.function(image, (ARM ? "__kernel_" : "__vdso_") + name);
            if (function.isEmpty()) continue;
            int at = function.getAsInt();
            byte[] jump = jump(at(name) - at);
            entries.put(at, new byte[][] {own.read(at, jump.length), jump});
        }
        if (entries.isEmpty()) throw new IOException("the vDSO has no clock functions");
    }

    private static String faultListing() {
        if (!OperatingSystem.isLinux() || !(ARM || PROCESSOR.equals("amd64")))
            throw new Skipped("clock faults need Linux on x86-64 or 64-bit Arm; use a virtual machine");
        return TextFile.beside(ClockCode.class, "clock-" + PROCESSOR + ".txt");
    }

    /** A copy of the whole vDSO with the code and its jumps, for a program that has not begun. */
    public ByteBuffer patchedImage() {
        ByteBuffer copy = Vdso.little(new byte[image.capacity()]);
        copy.put(0, image, 0, image.capacity()).put(place, bytes);
        entries.forEach((at, beginnings) -> copy.put(at, beginnings[1]));
        return copy;
    }

    /** x86-64: jmp. Arm: "bti c", where a guarded page lets calls land, and b, which counts words. */
    private static byte[] jump(int bytes) {
        if (!ARM)
            return Vdso.little(new byte[5]).put((byte) 0xe9).putInt(bytes - 5).array();
        return Vdso.little(new byte[8])
                .putInt(0xd503245f)
                .putInt(0x14000000 | (bytes - 4) / 4)
                .array();
    }

    private byte[] assembled(String listing) {
        var code = new StringBuilder();
        for (String line : listing.split("\n")) {
            if (line.startsWith("#")) continue;
            String[] columns = line.split("\\| ", 2);
            if (columns[1].matches("[a-z_]+:.*")) labels.put(columns[1].replaceAll(":.*", ""), code.length() / 2);
            code.append(columns[0].strip());
        }
        return HexFormat.of().parseHex(code);
    }

    /** Where a part of it lies in the vDSO. */
    public int at(String label) {
        return place + labels.get(label);
    }
}
