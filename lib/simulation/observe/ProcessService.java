package simulation.observe;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;
import simulation.kernel.ControlService;
import simulation.kernel.Kernel;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.signal.Signal;
import simulation.signal.SignalInfo;
import simulation.signal.Signals;

/** The simulator's side of {@link kit.simulated.SimulatedProcesses}. */
public record ProcessService(Kernel kernel) implements ControlService {
    private static final Map<String, Integer> SIGNALS =
            Map.of("KILL", Signal.KILL, "STOP", Signal.STOP, "CONT", Signal.CONT);

    public static void install(Kernel kernel) {
        kernel.serve("process", new ProcessService(kernel));
    }

    @Override
    public String answer(SimThread caller, String verb, String arguments) {
        String[] words = arguments.split(" ", -1);
        SimProcess process = kernel.process(Integer.parseInt(words[0]));
        return switch (verb) {
            case "state" -> process == null ? ProcessTable.GONE : state(process);
            case "alone" -> String.valueOf(isAlone(process, words[1]));
            case "written" -> process == null ? "" : filesOpenForWriting(process);
            case "signal" -> {
                boolean sends = process != null && isAlone(process, words[1]);
                if (sends) Signals.of(kernel).send(process, SignalInfo.fromKernel(SIGNALS.get(words[2])));
                yield String.valueOf(sends);
            }
            default -> throw new IllegalArgumentException("processes have no verb " + verb);
        };
    }

    private static String state(SimProcess process) {
        if (process.isPaused()) return "T";
        return process.threads().stream().anyMatch(SimThread::isReady) ? "R" : "S";
    }

    private boolean isAlone(SimProcess process, String node) {
        return kernel.processes().stream()
                .noneMatch(other -> other != process && other.node().name().equals(node));
    }

    /** The names of pipes and sockets have real inode numbers, which must stay outside. */
    private static String filesOpenForWriting(SimProcess process) {
        return OperatingSystem.here().filesOpenForWriting(process.outerPid()).stream()
                .filter(Path::isAbsolute)
                .map(Path::toString)
                .filter(name -> !name.endsWith(" (deleted)"))
                .sorted()
                .collect(Collectors.joining("\n"));
    }
}
