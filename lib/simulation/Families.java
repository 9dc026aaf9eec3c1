package simulation;

import simulation.events.Triggers;
import simulation.failpoint.Failpoints;
import simulation.io.IoCalls;
import simulation.kernel.Kernel;
import simulation.machine.MachineCalls;
import simulation.observe.LogService;
import simulation.observe.ProcessService;
import simulation.process.ProcessCalls;
import simulation.signal.SignalCalls;
import simulation.socket.SocketCalls;
import simulation.storage.SparseAllocation;
import simulation.storage.StorageCalls;
import simulation.threads.ThreadFaults;
import simulation.time.TimeCalls;

/** The families of emulated calls. Those that share a call are asked in this order. */
final class Families {
    private Families() {}

    static void install(Kernel kernel) {
        TimeCalls.install(kernel);
        SignalCalls.install(kernel);
        ProcessCalls.install(kernel);
        IoCalls.install(kernel);
        MachineCalls.install(kernel);
        SocketCalls.install(kernel);
        ProcessService.install(kernel);
        LogService.install(kernel);
        StorageCalls.install(kernel);
        SparseAllocation.install(kernel);
        ThreadFaults.install(kernel);
        Failpoints.install(kernel);
        Triggers.install(kernel);
    }
}
