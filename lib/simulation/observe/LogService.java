package simulation.observe;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kit.Unchecked;
import kit.os.OperatingSystem;
import simulation.kernel.Call;
import simulation.kernel.ControlService;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;

/** The simulator's side of {@link kit.simulated.LogTimes}. It sees writes to standard output and standard error. */
public final class LogService implements ControlService {
    private static final int STDOUT = 1;
    private static final int STDERR = 2;

    private final Kernel kernel;
    /** The writes that were not asked for yet, by the name of a followed file. */
    private final Map<String, List<Write>> writes = new HashMap<>();

    private record Write(long offset, long atNanos) {}

    private LogService(Kernel kernel) {
        this.kernel = kernel;
    }

    public static void install(Kernel kernel) {
        var service = new LogService(kernel);
        kernel.serve("log", service);
        kernel.handleFirst(Sys.WRITE, service::note);
        kernel.handleFirst(Sys.WRITEV, service::note);
    }

    private void note(Call call) {
        int descriptor = call.intArgument(0);
        if ((descriptor != STDOUT && descriptor != STDERR) || writes.isEmpty()) return;
        Path link = OperatingSystem.here().folder(call.thread().outerTid()).resolve("fd/" + descriptor);
        List<Write> ofFile = writes.get(Unchecked.orElse(
                "", () -> Files.readSymbolicLink(link).getFileName().toString()));
        if (ofFile != null) ofFile.add(new Write(link.toFile().length(), kernel.now()));
    }

    @Override
    public String answer(SimThread caller, String verb, String name) {
        List<Write> taken = switch (verb) {
            case "take" -> writes.put(name, new ArrayList<>());
            case "forget" -> writes.remove(name);
            default -> throw new IllegalArgumentException("logs have no verb " + verb);
        };
        if (taken == null) return "";
        return taken.stream()
                .map(it -> it.offset + " " + TimeUnit.NANOSECONDS.toMicros(kernel.now() - it.atNanos))
                .collect(Collectors.joining("\n"));
    }
}
