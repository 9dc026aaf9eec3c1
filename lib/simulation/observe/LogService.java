package simulation.observe;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;
import simulation.kernel.Call;
import simulation.kernel.ControlService;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;
import trace.FileStatus;
import trace.NativeFiles;

/** The simulator's side of {@link kit.simulated.LogTimes}. It sees writes to standard output and standard error. */
public final class LogService implements ControlService {
    private static final int STDOUT = 1;
    private static final int STDERR = 2;

    private final Kernel kernel;
    /** The writes that were not asked for yet, by the name of a followed file. */
    private final Map<String, List<Write>> writes = new HashMap<>();
    /** It is cleared at each question, since a file may have been renamed. */
    private final Map<FileStatus.Id, String> names = new HashMap<>();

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
        String link = call.thread().tracee().files().pathOf(descriptor);
        NativeFiles.status(link).ifPresent(file -> {
            List<Write> ofFile = writes.get(names.computeIfAbsent(file.id(), _ -> nameOf(link)));
            if (ofFile != null) ofFile.add(new Write(file.size(), kernel.now()));
        });
    }

    private static String nameOf(String link) {
        return StringUtils.substringAfterLast(NativeFiles.linkTarget(link).orElse(""), '/');
    }

    @Override
    public String answer(SimThread caller, String verb, String name) {
        names.clear();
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
