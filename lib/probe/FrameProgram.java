package probe;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;

/** Interprets DWARF's call frame instructions for one place in a function. It gives up at any that is unusual. */
final class FrameProgram {
    private static final int RBP = 6;
    private static final int RSP = 7;
    private static final int RETURN_ADDRESS = 16;
    /** The factors 1 for code and -8 for data, and the register of the return address. */
    private static final byte[] USUAL_HEADER = {1, 0x78, RETURN_ADDRESS};

    private static final int OPERAND_BITS = 0x3f;
    private static final int ADVANCE = 0x40;
    private static final int OFFSET = 0x80;
    private static final int RESTORE = 0xc0;
    private static final int NOP = 0x00;
    private static final int ADVANCE_1 = 0x02;
    private static final int ADVANCE_2 = 0x03;
    private static final int ADVANCE_4 = 0x04;
    private static final int REMEMBER_STATE = 0x0a;
    private static final int RESTORE_STATE = 0x0b;
    private static final int DEF_CFA = 0x0c;
    private static final int DEF_CFA_REGISTER = 0x0d;
    private static final int DEF_CFA_OFFSET = 0x0e;
    private static final int ARGS_SIZE = 0x2e;

    private final long wanted;
    private final Deque<FrameRule> remembered = new ArrayDeque<>();
    private FrameRule rule = new FrameRule(false, Long.BYTES, OptionalLong.empty());
    private long place;
    private boolean isUsual = true;

    /** The place is counted from the function's start. */
    FrameProgram(long wanted) {
        this.wanted = wanted;
    }

    /** Both buffers begin at the augmentation of their record. */
    Optional<FrameRule> run(ByteBuffer common, ByteBuffer own) {
        byte letter = common.get();
        isUsual = letter == 'z';
        while (letter != 0) letter = common.get();
        for (byte expected : USUAL_HEADER) isUsual &= common.get() == expected;
        if (isUsual) interpret(common);
        if (isUsual) interpret(own);
        return isUsual ? Optional.of(rule) : Optional.empty();
    }

    private void interpret(ByteBuffer code) {
        int augmentationBytes = (int) number(code);
        code.position(code.position() + augmentationBytes);
        while (isUsual && code.hasRemaining() && place <= wanted) step(code);
    }

    private void step(ByteBuffer code) {
        int instruction = Byte.toUnsignedInt(code.get());
        int operand = instruction & OPERAND_BITS;
        switch (instruction > OPERAND_BITS ? instruction & ~OPERAND_BITS : instruction) {
            case NOP -> {}
            case ADVANCE -> place += operand;
            case ADVANCE_1 -> place += Byte.toUnsignedInt(code.get());
            case ADVANCE_2 -> place += Short.toUnsignedInt(code.getShort());
            case ADVANCE_4 -> place += code.getInt();
            case OFFSET -> save(operand, OptionalLong.of(-Long.BYTES * number(code)));
            case RESTORE -> save(operand, OptionalLong.empty());
            case REMEMBER_STATE -> remembered.push(rule);
            case RESTORE_STATE -> rule = remembered.pop();
            case DEF_CFA -> defineTop(number(code), number(code));
            case DEF_CFA_REGISTER -> defineTop(number(code), rule.offset());
            case DEF_CFA_OFFSET -> defineTop(rule.usesRbp() ? RBP : RSP, number(code));
            case ARGS_SIZE -> number(code);
            default -> isUsual = false;
        }
    }

    private void save(int register, OptionalLong offset) {
        if (register == RBP) rule = new FrameRule(rule.usesRbp(), rule.offset(), offset);
        if (register == RETURN_ADDRESS) isUsual = offset.orElse(-Long.BYTES) == -Long.BYTES;
    }

    private void defineTop(long register, long offset) {
        isUsual = register == RBP || register == RSP;
        rule = new FrameRule(register == RBP, offset, rule.savedRbp());
    }

    /** Reads an unsigned LEB128. */
    static long number(ByteBuffer code) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = code.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) return value;
        }
    }
}
