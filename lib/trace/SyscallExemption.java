package trace;

/** Lets a system call run without a stop, whatever selects it, if this argument lies in the inclusive range. */
public record SyscallExemption(int number, int argument, int first, int last) {}
