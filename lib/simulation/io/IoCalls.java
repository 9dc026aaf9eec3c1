package simulation.io;

import simulation.kernel.Kernel;
import simulation.kernel.Sys;

/** Installs the families of calls on descriptors. */
public final class IoCalls {
    private IoCalls() {}

    public static void install(Kernel kernel) {
        var files = new KernelFiles(kernel);
        kernel.onClose(files);
        kernel.provide(KernelFiles.class, files);
        var transfers = new KernelTransfers(files);
        new DescriptorCalls(files).install(kernel);
        new ReadWriteCalls(files, transfers).install(kernel);
        new SpliceCalls(files, transfers).install(kernel);
        new UnixSocketCalls(files, transfers).install(kernel);
        new FifoCalls(files, transfers).install(kernel);
        new LockCalls(files).install(kernel);
        new PollCalls(kernel).install();
        new IndirectEvents(files).install(kernel);
        EpollCalls.install(kernel);
        kernel.handle(EventFile::create, Sys.EVENTFD, Sys.EVENTFD2);
    }
}
