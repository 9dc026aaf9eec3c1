package simulation.time;

import simulation.kernel.Kernel;

/** Installs the family of time calls, and the control service {@code clock}. */
public final class TimeCalls {
    /** In nanoseconds since 1970. */
    public static final long TIME_OF_DAY_AT_START = WallClock.AT_START;

    private TimeCalls() {}

    public static void install(Kernel kernel) {
        var clocks = new Clocks(kernel);
        kernel.setClocks(clocks);
        kernel.serve("clock", new ClockService(kernel, clocks));
        var reads = new ClockReads(kernel, clocks);
        kernel.add(reads);
        kernel.onSwitch(reads);
        new CpuUsage(kernel, clocks, reads).install();
        new ClockCalls(kernel, clocks, reads).install();
        new TimestampCounter(kernel, clocks, reads).install();
        new Sleeps(kernel, clocks).install();
        new Alarms(kernel, clocks).install();
        new PosixTimers(kernel, clocks).install();
        TimerFile.install(kernel, clocks);
    }
}
