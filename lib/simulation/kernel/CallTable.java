package simulation.kernel;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.ArrayUtils;
import trace.SyscallRule;

/** The handlers of each system call, and the seccomp rules that follow from them. */
final class CallTable {
    private static final CallHandler[] NONE = {};

    private final CallHandler[][] handlers = new CallHandler[Sys.values().length][];
    /** The rules of the calls whose handlers all have a condition. */
    private final Map<Sys, List<SyscallRule>> conditions = new EnumMap<>(Sys.class);

    CallTable() {
        Arrays.fill(handlers, NONE);
    }

    void add(Sys call, CallHandler handler) {
        conditions.remove(call);
        handlers[call.ordinal()] = ArrayUtils.add(handlersOf(call), handler);
    }

    void addFirst(Sys call, CallHandler handler) {
        conditions.remove(call);
        handlers[call.ordinal()] = ArrayUtils.insert(0, handlersOf(call), handler);
    }

    void addIf(Sys call, int argument, int mask, CallHandler handler) {
        if (handlersOf(call).length == 0) conditions.put(call, new ArrayList<>());
        if (conditions.containsKey(call)) conditions.get(call).add(new SyscallRule(call.number(), argument, mask));
        CallHandler conditional = it -> {
            if ((it.intArgument(argument) & mask) != 0) handler.handle(it);
        };
        handlers[call.ordinal()] = ArrayUtils.add(handlersOf(call), conditional);
    }

    CallHandler[] handlersOf(Sys call) {
        return handlers[call.ordinal()];
    }

    /** False if the thread has stopped only for a trace listener. */
    boolean isHandled(Sys call, long[] arguments) {
        List<SyscallRule> rules = conditions.get(call);
        if (rules == null) return handlersOf(call).length > 0;
        for (SyscallRule rule : rules) if (((int) arguments[rule.argument()] & rule.mask()) != 0) return true;
        return false;
    }

    /** Gives the absent and the refused calls their handlers. */
    void complete() {
        for (Sys call : Sys.values()) {
            if (handlersOf(call).length > 0) continue;
            if (call == Sys.RSEQ) add(call, it -> it.fail(Errno.ENOSYS)); // glibc asks in each thread
            else if (call.treatment() == Treatment.ABSENT) add(call, it -> it.lack(call.toString(), Errno.ENOSYS));
            if (call.treatment() == Treatment.REFUSED) add(call, it -> it.refuse("this system call"));
        }
    }

    List<SyscallRule> conditionalRules() {
        return conditions.values().stream().flatMap(List::stream).toList();
    }

    /** Whether the call runs without a stop, unless a rule selects it. */
    boolean isFree(int number) {
        Sys call = Sys.of(number);
        return call != null && (handlersOf(call).length == 0 || conditions.containsKey(call));
    }
}
