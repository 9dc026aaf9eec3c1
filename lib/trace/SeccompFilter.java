package trace;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/** A BPF program that stops a thread at the chosen system calls, and at most 32-bit ones. Descendants inherit it. */
final class SeccompFilter {
    private static final int LOAD = 0x20;
    private static final int IF_EQUAL = 0x15;
    private static final int IF_GREATER = 0x25;
    private static final int IF_AT_LEAST = 0x35;
    private static final int IF_ANY_BIT = 0x45;
    private static final int RETURN = 0x06;
    private static final int TRACE = 0x7ff00000;
    private static final int NOTIFY = 0x7fc00000;
    private static final int ALLOW = 0x7fff0000;
    // the offsets in seccomp_data
    private static final int NUMBER = 0;
    private static final int ARCHITECTURE = 4;
    private static final int ARGUMENTS = 16;

    private static final int X86_64 = 0xc000003e;
    private static final int I386 = 0x40000003;
    private static final int X32_BIT = 0x40000000;
    private static final int MAX_NUMBER = 1023;
    private static final int MAX_INSTRUCTIONS = 4096;

    private static final int PRCTL = 157;
    private static final int SECCOMP = 317;
    private static final int SET_NO_NEW_PRIVS = 38;
    private static final int SET_MODE_FILTER = 1;
    /** Without it, older kernels slow the program down by a mitigation meant for sandboxes. */
    private static final int SPEC_ALLOW = 4;

    private static final int NEW_LISTENER = 8;
    /** O_WRONLY, O_RDWR, O_CREAT and O_TRUNC. */
    private static final int CHANGES_FILE = 0x243;
    /** The calls of the 32-bit loader when ldd asks it for its version, and about a 64-bit file. */
    private static final List<Harmless> HARMLESS_I386 = List.of(
            new Harmless(3), // read
            new Harmless(6), // close
            new Harmless(45), // brk
            new Harmless(146, 0, ~1), // writev to the standard output
            new Harmless(197), // fstat64
            new Harmless(252), // exit_group
            new Harmless(295, 2, CHANGES_FILE), // openat
            new Harmless(383), // statx
            new Harmless(384)); // arch_prctl

    private record Harmless(int number, int argument, int forbiddenBits) {
        Harmless(int number) {
            this(number, 0, 0);
        }
    }

    private final ByteBuffer code =
            ByteBuffer.allocate(MAX_INSTRUCTIONS * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final int flags;

    /** A call that is not free always stops. All numbers above {@link #MAX_NUMBER} are treated as that one. */
    SeccompFilter(List<SyscallExemption> exemptions, List<SyscallRule> rules, IntPredicate isFree) {
        flags = SPEC_ALLOW;
        HARMLESS_I386.forEach(this::allowI386);
        add(LOAD, ARCHITECTURE);
        addJump(IF_EQUAL, X86_64, 1, 0);
        add(RETURN, TRACE);
        add(LOAD, NUMBER);
        addJump(IF_ANY_BIT, X32_BIT, 0, 1);
        add(RETURN, TRACE);
        exemptions.forEach(this::allow);
        rules.forEach(this::add);
        for (int number = 0; number <= MAX_NUMBER; number++) {
            if (number < MAX_NUMBER && isFree.test(number) == isFree.test(number + 1)) continue;
            if (number < MAX_NUMBER) addJump(IF_GREATER, number, 1, 0);
            add(RETURN, isFree.test(number) ? ALLOW : TRACE);
        }
    }

    private SeccompFilter(List<Integer> notified) {
        flags = SPEC_ALLOW | NEW_LISTENER;
        add(LOAD, ARCHITECTURE);
        addJump(IF_EQUAL, X86_64, 1, 0);
        add(RETURN, ALLOW);
        add(LOAD, NUMBER);
        for (int number : notified) {
            addJump(IF_EQUAL, number, 0, 1);
            add(RETURN, NOTIFY);
        }
        add(RETURN, ALLOW);
    }

    /** A filter that passes these calls to the holder of a descriptor, and needs no tracer. */
    static SeccompFilter notifying(List<Integer> calls) {
        return new SeccompFilter(calls);
    }

    private void allowI386(Harmless call) {
        add(LOAD, ARCHITECTURE);
        addJump(IF_EQUAL, I386, 0, 5);
        add(LOAD, NUMBER);
        addJump(IF_EQUAL, call.number(), 0, 3);
        add(LOAD, ARGUMENTS + call.argument() * Long.BYTES);
        addJump(IF_ANY_BIT, call.forbiddenBits(), 1, 0);
        add(RETURN, ALLOW);
    }

    private void allow(SyscallExemption call) {
        addJump(IF_EQUAL, call.number(), 0, 5);
        add(LOAD, ARGUMENTS + call.argument() * Long.BYTES);
        addJump(IF_AT_LEAST, call.first(), 0, 2);
        addJump(IF_GREATER, call.last(), 1, 0);
        add(RETURN, ALLOW);
        add(LOAD, NUMBER);
    }

    private void add(SyscallRule rule) {
        if (rule.mask() == 0) {
            addJump(IF_EQUAL, rule.number(), 0, 1);
            add(RETURN, TRACE);
            return;
        }
        addJump(IF_EQUAL, rule.number(), 0, 4);
        add(LOAD, ARGUMENTS + rule.argument() * Long.BYTES);
        addJump(IF_ANY_BIT, rule.mask(), 0, 1);
        add(RETURN, TRACE);
        add(LOAD, NUMBER);
    }

    private void add(int operation, int operand) {
        addJump(operation, operand, 0, 0);
    }

    private void addJump(int operation, int operand, int skipIfTrue, int skipIfFalse) {
        code.putShort((short) operation)
                .put((byte) skipIfTrue)
                .put((byte) skipIfFalse)
                .putInt(operand);
    }

    static boolean isForeign(int architecture, int number) {
        return architecture != X86_64 || (number > 0 && (number & X32_BIT) != 0);
    }

    void install(Injection thread) throws IOException {
        long result = tryInstall(thread);
        if (result < 0) throw new IOException("seccomp failed with errno " + -result);
    }

    /**
     * Returns a negative errno, or the descriptor of a {@link #notifying} filter. A process without CAP_SYS_ADMIN must
     * first give up setuid programs, which ptrace disables anyway.
     */
    long tryInstall(Injection thread) throws IOException {
        long instructions = thread.push(Arrays.copyOf(code.array(), code.position()));
        long header = thread.push(ByteBuffer.allocate(2 * Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(code.position() / Long.BYTES)
                .putLong(instructions)
                .array());
        long result = thread.call(SECCOMP, SET_MODE_FILTER, flags, header);
        if (result >= 0) return result;
        thread.call(PRCTL, SET_NO_NEW_PRIVS, 1);
        return thread.call(SECCOMP, SET_MODE_FILTER, flags, header);
    }
}
