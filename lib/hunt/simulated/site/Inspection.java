package hunt.simulated.site;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import kit.Hold;
import kit.Result;
import kit.SimulationOptions;
import kit.Verdict;
import kit.text.ResultFile;
import simulation.inspect.StopAt;
import simulation.kernel.Kernel;
import simulation.socket.SocketCalls;
import simulation.storage.FileLog;

/** Applies the options that look into a run without changing it: packets, file operations and a stop. */
final class Inspection {
    static final String STOPPED = "stopped by --stop-at";

    private final SimulatedCase c;
    private final RealTimeLimit limit;
    private final BooleanSupplier mayStop;
    private final Runnable copyLogs;
    private boolean hasSkippedStop;

    Inspection(SimulatedCase c, RealTimeLimit limit, BooleanSupplier mayStop, Runnable copyLogs) {
        this.c = c;
        this.limit = limit;
        this.mayStop = mayStop;
        this.copyLogs = copyLogs;
    }

    void install(Kernel kernel) {
        SimulationOptions options = c.options().simulation();
        Path data = c.folder().resolve(RunFiles.DATA);
        if (options.capturesPackets()) SocketCalls.capture(kernel, data.resolve("messages.pcap"));
        if (options.listsFileOperations()) FileLog.install(kernel, data.resolve("file-ops.txt"));
        options.stopAt().ifPresent(time -> kernel.clock().at(time.toNanos(), () -> stop(kernel, time)));
    }

    private void stop(Kernel kernel, Duration time) {
        if (mayStop.getAsBoolean()) new StopAt(time, this::hold).install(kernel);
        else hasSkippedStop = true;
    }

    boolean hasSkippedStop() {
        return hasSkippedStop;
    }

    private void hold(String stacks) {
        copyLogs.run();
        ResultFile.keep(c.folder().resolve("stacks.txt"), stacks.getBytes(StandardCharsets.UTF_8));
        stopped().write(c.folder().resolve(SimulatedCase.RESULT));
        var hold = new Hold();
        limit.watchWithoutLimit(hold::release);
        c.host()
                .holds(
                        stopped(),
                        (stacks + "Quit the debugger before you end the run.")
                                .lines()
                                .toList(),
                        hold);
        hold.await();
    }

    Result stopped() {
        return c.unfinished(Verdict.INCONCLUSIVE, STOPPED);
    }
}
