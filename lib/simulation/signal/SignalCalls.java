package simulation.signal;

import simulation.kernel.Kernel;
import simulation.kernel.Sys;

/** Installs the family of signal calls, and the control service {@code signal}. */
public final class SignalCalls {
    private static final int ANY_BIT = -1;

    private SignalCalls() {}

    public static void install(Kernel kernel) {
        Signals signals = Signals.of(kernel);
        kernel.setSignals(signals);
        kernel.add(signals);
        kernel.add(signals.router);

        var actions = new SignalActions();
        kernel.add(actions);
        kernel.handleIf(Sys.RT_SIGACTION, 1, ANY_BIT, actions);
        kernel.exempt(Sys.RT_SIGACTION, 0, 0, Signal.SEGV - 1);
        kernel.exempt(Sys.RT_SIGACTION, 0, Signal.SEGV + 1, Signal.CHLD - 1);
        kernel.exempt(Sys.RT_SIGACTION, 0, Signal.CHLD + 1, Signal.LAST);

        var parentDeath = new ParentDeath(kernel, signals);
        kernel.add(parentDeath);
        kernel.handle(Sys.PRCTL, parentDeath);

        new FileOwners(kernel, signals.router).install();
        new KillCalls(kernel, signals).install();
        new SignalWaits(kernel, signals).install();
        kernel.handle(call -> SignalFile.createOrChange(call, signals), Sys.SIGNALFD, Sys.SIGNALFD4);
    }
}
