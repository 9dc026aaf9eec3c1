package simulation.failpoint;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import probe.ProbeService;
import simulation.kernel.Kernel;
import simulation.kernel.Key;
import simulation.kernel.Lifecycle;
import simulation.kernel.NotRestorable;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.machine.Sandbox;
import trace.Program;
import trace.TraceListener;
import trace.Tracee;

/** Passes the events of each probed process to its probe. The scheduler passes over a thread that a probe holds. */
public final class Failpoints implements Lifecycle, TraceListener {
    private static final Key<TraceListener> PROBE = new Key<>();

    private final ProbeService service;
    private final Map<Program, TraceListener> probes = new HashMap<>();

    private Failpoints(ProbeService service) {
        this.service = service;
    }

    public static void install(Kernel kernel) {
        var service = new ProbeService(kernel.get(Sandbox.class)::outerPath);
        var failpoints = new Failpoints(service);
        kernel.find(ProbeService.class).ifPresent(service::continueFrom);
        kernel.carry(ProbeService.class, () -> {
            if (service.hasProbes()) throw new NotRestorable("a probed node is still open");
            return service.save();
        });
        kernel.provide(ProbeService.class, service);
        kernel.add(failpoints);
        kernel.listen(failpoints);
        kernel.serve(ProbeService.NAME, (_, verb, arguments) -> service.answer(verb, arguments));
    }

    @Override
    public void processStarted(SimProcess child, SimThread creator) throws IOException {
        TraceListener probe = creator.process().get(PROBE);
        if (probe == null) return;
        child.set(PROBE, probe);
        probes.put(child.program(), probe);
        probe.processStarted(child.program());
    }

    @Override
    public void programLoaded(SimThread thread) throws IOException {
        SimProcess process = thread.process();
        process.variable(ProbeService.VARIABLE).flatMap(service::listener).ifPresent(it -> process.set(PROBE, it));
        TraceListener probe = process.get(PROBE);
        if (probe != null && probe.programLoaded(thread.tracee())) probes.put(process.program(), probe);
    }

    @Override
    public void programEnded(Program program) {
        TraceListener probe = probes.remove(program);
        if (probe != null) probe.programEnded(program);
    }

    @Override
    public boolean trapped(Tracee thread) throws IOException {
        TraceListener probe = probes.get(thread.program());
        return probe != null && probe.trapped(thread);
    }
}
