package simulation.threads;

import fault.ThreadFault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kit.simulated.SimulatedThreads;
import org.apache.commons.lang3.StringUtils;
import probe.ProbeService;
import probe.agent.SharedFiles;
import simulation.events.Triggers;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.Kernel;
import simulation.kernel.SimNode;
import simulation.kernel.Sys;
import simulation.kernel.ThreadPolicy;

/**
 * The simulator's side of {@link ThreadFault}. Each of the first three requests returns the id of its fault. The last
 * returns the witness, or nothing if the fault had no effect.
 *
 * <pre>
 * starve NODE CALL MICROS
 * prioritize NODE CALLS
 * preempt NODE MICROS PROBE FUNCTION...
 * end NODE ID
 * </pre>
 */
public final class ThreadFaults {
    private static final int FIRST_FUNCTION = 3;

    private final Kernel kernel;
    private final SiteTraps traps;
    private final Map<String, Interference> faults = new HashMap<>();

    private ThreadFaults(Kernel kernel) {
        this.kernel = kernel;
        traps = new SiteTraps(kernel, Optional.empty());
    }

    /** It must precede the probes, which take any trap at a function for their own. */
    public static void install(Kernel kernel) {
        var service = new ThreadFaults(kernel);
        var log = new ThreadLog(kernel);
        var sweeper = new GoSweeper(kernel);
        kernel.add(sweeper);
        kernel.listen(sweeper);
        kernel.provide(ThreadFaults.class, service);
        kernel.provide(Holds.class, new Holds(kernel));
        kernel.provide(JvmTraps.class, new JvmTraps(kernel));
        kernel.provide(ThreadLog.class, log);
        kernel.onSwitch(log);
        CallCost.install(kernel);
        kernel.serve(SimulatedThreads.SERVICE, (_, verb, arguments) -> service.answer(verb, arguments));
        kernel.handleFirst(Sys.MKDIR, service::takeJvmEntry);
    }

    private void takeJvmEntry(Call call) {
        String path = call.memory().readString(call.argument(0));
        if (!path.startsWith(SharedFiles.ENTRY_FOLDER)) return;
        call.fail(Errno.ENOENT);
        policyOf(call.node()).enteredInJvm(call.thread(), path.substring(SharedFiles.ENTRY_FOLDER.length()));
    }

    String answer(String verb, String arguments) {
        List<String> words = List.of(StringUtils.split(arguments, ' '));
        SimNode node = kernel.node(word(words, 0));
        if (verb.equals("end")) return end(node, word(words, 1));
        Interference fault = switch (verb) {
            case "starve" -> starve(node, positive(words, 1), nanos(words, 2));
            case "prioritize" -> new Priorities(positive(words, 1), node.random("priorities"));
            case "preempt" ->
                new EntryPreemptions(
                        kernel,
                        traps,
                        node,
                        kernel.get(ProbeService.class).probe(word(words, 2)),
                        words.subList(FIRST_FUNCTION, words.size()),
                        nanos(words, 1));
            default -> throw new IllegalArgumentException("threads have no command " + verb);
        };
        policyOf(node).add(fault);
        String id = String.valueOf(kernel.now()); // no two calls have the same time
        faults.put(id, fault);
        return id;
    }

    private Starvation starve(SimNode node, int call, long nanos) {
        var starvation = new Starvation(kernel.get(Holds.class), call, nanos, node.random("starvation"));
        kernel.get(Triggers.class)
                .threadAtEvent()
                .filter(thread -> thread.node() == node)
                .ifPresent(starvation::strike);
        return starvation;
    }

    private String end(SimNode node, String id) {
        Interference fault = faults.remove(id);
        if (fault == null) throw new IllegalArgumentException("threads have no fault " + id);
        policyOf(node).end(fault);
        return fault.witness().orElse("");
    }

    NodePolicy policyOf(SimNode node) {
        if (node.get(ThreadPolicy.KEY) == null) node.set(ThreadPolicy.KEY, new NodePolicy(kernel.clock()));
        return (NodePolicy) node.get(ThreadPolicy.KEY);
    }

    private static long nanos(List<String> words, int index) {
        return TimeUnit.MICROSECONDS.toNanos(positive(words, index));
    }

    private static int positive(List<String> words, int index) {
        int number = Integer.parseInt(word(words, index));
        if (number <= 0) throw new IllegalArgumentException(number + " is not positive");
        return number;
    }

    private static String word(List<String> words, int index) {
        if (index >= words.size()) throw new IllegalArgumentException("an argument is missing after " + words);
        return words.get(index);
    }
}
