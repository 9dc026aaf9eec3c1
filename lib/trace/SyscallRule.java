package trace;

/** Selects a system call of x86-64. Unless the mask is 0, the argument with this index must have one of its bits. */
public record SyscallRule(int number, int argument, int mask) {
    public static SyscallRule always(int number) {
        return new SyscallRule(number, 0, 0);
    }

    boolean selects(Syscall call) {
        return call.number() == number && (mask == 0 || (call.intArgument(argument) & mask) != 0);
    }
}
