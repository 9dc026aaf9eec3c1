package crash.record;

import java.util.List;
import kit.os.BootId;
import trace.Syscall;
import trace.SyscallRule;
import trace.TraceListener;

/** Notices whether any process opens or looks up a file with a given name. That takes a stop at each open and stat. */
public final class FileWatch implements TraceListener {
    private final String name;
    private volatile boolean wasUsed;

    public FileWatch(String name) {
        this.name = name;
    }

    /** Notices whether a program asks for the boot id. */
    public static FileWatch ofBootId() {
        return new FileWatch(BootId.FILE_NAME);
    }

    public boolean wasUsed() {
        return wasUsed;
    }

    @Override
    public List<SyscallRule> syscalls() {
        return FileSyscall.rules(true);
    }

    @Override
    public void syscallEntered(Syscall call) {
        boolean names = FileSyscall.of(call.number()).stream()
                .flatMap(type -> type.operands.stream())
                .anyMatch(operand -> operand.pathIn(call).endsWith(name));
        if (names || !call.thread().program().isAccessible()) wasUsed = true;
    }
}
