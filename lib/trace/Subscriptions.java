package trace;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The system calls that each listener has asked for. One filter stops a thread for all, and this tells them apart. */
final class Subscriptions {
    private final List<SyscallRule> rules = new ArrayList<>();
    /** The subscriptions to each call number, in the order of their listeners. */
    private final Map<Integer, List<Subscription>> byNumber = new HashMap<>();

    private record Subscription(TraceListener listener, List<SyscallRule> rules) {
        boolean selects(Syscall call) {
            for (SyscallRule rule : rules) if (rule.selects(call)) return true;
            return false;
        }
    }

    Subscriptions(List<TraceListener> listeners) {
        for (TraceListener listener : listeners) {
            List<SyscallRule> asked = listener.syscalls();
            rules.addAll(asked);
            asked.stream()
                    .collect(Collectors.groupingBy(SyscallRule::number))
                    .forEach((number, its) -> byNumber.computeIfAbsent(number, _ -> new ArrayList<>())
                            .add(new Subscription(listener, its)));
        }
    }

    /** The rules of all listeners. */
    List<SyscallRule> rules() {
        return rules;
    }

    /** Passes a call to the listeners that have asked for it. */
    void report(Syscall call) throws IOException {
        for (Subscription subscription : byNumber.getOrDefault(call.number(), List.of()))
            if (subscription.selects(call)) subscription.listener.syscallEntered(call);
    }
}
