package simulation.machine;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import simulation.kernel.Kernel;
import simulation.kernel.SimProcess;

/** The generated files of /proc and /etc that describe the whole machine. */
record SystemFiles(Kernel kernel, Sandbox sandbox, MachineClock clock, Function<SimProcess, String> hostNames) {
    private static final List<String> UNUSED_MEMORY = List.of(
            "Buffers", "Cached", "SwapCached", "Active", "Inactive", "SwapTotal", "SwapFree", "Dirty", "Shmem", "Slab");

    void addTo(GeneratedFiles files) {
        FixedFiles.TEXTS.forEach((path, text) -> {
            if (!path.startsWith("/sys/") && !path.startsWith("/proc/self/")) files.add(path, _ -> text);
        });
        files.add("/etc/passwd", _ -> users());
        files.add("/etc/group", _ -> "root:x:0:\n" + Sandbox.USER + ":x:" + Sandbox.USER_ID + ":\n");
        files.add("/etc/hostname", reader -> hostNames.apply(reader) + "\n");
        files.add("/proc/cpuinfo", SystemFiles::cpuInfo);
        for (String name : List.of("online", "possible", "present"))
            files.add("/sys/devices/system/cpu/" + name, reader -> Cpus.range(reader.node()) + "\n");
        files.add("/proc/meminfo", _ -> memoryInfo());
        files.add("/proc/stat", this::statistics);
        files.add("/proc/uptime", _ -> uptime());
        files.add(
                "/proc/version",
                _ -> "Linux version %s %s\n".formatted(Hardware.KERNEL_RELEASE, Hardware.KERNEL_VERSION));
        files.add("/proc/sys/kernel/hostname", reader -> hostNames.apply(reader) + "\n");
        files.add("/proc/sys/kernel/osrelease", _ -> Hardware.KERNEL_RELEASE + "\n");
        files.add("/proc/sys/kernel/random/uuid", reader -> Randomness.uuid(Randomness.of(reader.node())) + "\n");
        files.add("/proc/sys/kernel/random/boot_id", BootIds.install(kernel)::read);
    }

    private String users() {
        return "root:x:0:0::/root:/bin/sh\n%s:x:%2$s:%2$s::%3$s:/bin/sh\n"
                .formatted(Sandbox.USER, Sandbox.USER_ID, sandbox.environment().get("HOME"));
    }

    private static String forEachCpu(SimProcess reader, IntFunction<String> text) {
        return IntStream.range(0, Cpus.count(reader.node())).mapToObj(text).collect(Collectors.joining());
    }

    private static String cpuInfo(SimProcess reader) {
        String model = String.join("\n", Hardware.cpuModel()).replaceAll(" (rdrand|rdseed|rdpid)\\b", "");
        return forEachCpu(reader, cpu -> """
            processor\t: %1$s
            %2$s
            cpu MHz\t\t: 1000.000
            physical id\t: 0
            siblings\t: %3$s
            core id\t\t: %1$s
            cpu cores\t: %3$s

            """.formatted(cpu, model, Cpus.count(reader.node())));
    }

    private static String memoryInfo() {
        String unused = UNUSED_MEMORY.stream().map(name -> name + ": 0 kB\n").collect(Collectors.joining());
        return "MemTotal: %s\nMemFree: %2$s\nMemAvailable: %2$s\n%3$s"
                .formatted(Hardware.inKib(Hardware.MEMORY_BYTES), Hardware.inKib(Hardware.FREE_MEMORY_BYTES), unused);
    }

    /** The machine is always idle. */
    private String statistics(SimProcess reader) {
        long ticks = clock.uptime() / MachineClock.TICK;
        String total = idleTimes(" ", ticks * Cpus.count(reader.node()));
        return total
                + forEachCpu(reader, cpu -> idleTimes(String.valueOf(cpu), ticks))
                + """
                intr 0
                ctxt 0
                btime %s
                processes 1
                procs_running 1
                procs_blocked 0
                """.formatted(clock.bootTime() / MachineClock.SECOND);
    }

    private static String idleTimes(String cpu, long ticks) {
        return "cpu" + cpu + " 0 0 0 " + ticks + " 0 0 0 0 0 0\n";
    }

    private String uptime() {
        return String.format(Locale.ROOT, "%1$.2f %1$.2f\n", (double) clock.uptime() / MachineClock.SECOND);
    }
}
