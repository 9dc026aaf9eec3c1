package simulation.io;

import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.kernel.SwitchListener;
import simulation.kernel.Sys;

/**
 * Notices the events that no call of this package causes. The simulator makes room in the pipes of its output, and any
 * file call may have an inotify event.
 */
final class IndirectEvents implements SwitchListener {
    private static final int STOPS_BETWEEN_CHECKS = 1024;

    private final KernelFiles files;
    private boolean usesInotify;
    private int stops;

    IndirectEvents(KernelFiles files) {
        this.files = files;
    }

    void install(Kernel kernel) {
        kernel.onSwitch(this);
        kernel.onIdle(files::deliverEdges);
        kernel.handle(Sys.INOTIFY_ADD_WATCH, _ -> usesInotify = true);
    }

    @Override
    public void stopped(SimThread thread) {
        if (usesInotify || ++stops % STOPS_BETWEEN_CHECKS == 0) files.deliverEdges();
    }
}
