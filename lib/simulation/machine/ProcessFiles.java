package simulation.machine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.TextFile;
import kit.Unchecked;
import org.apache.commons.lang3.StringUtils;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Kernel;
import simulation.kernel.SimNode;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;

/** The files in /proc/PID and /proc/PID/task/TID. States and times are the simulator's; memory use is a constant. */
final class ProcessFiles {
    /** The files that Linux itself fills alike in each run. */
    private static final Set<String> UNCHANGED =
            Set.of("children", "cmdline", "comm", "environ", "limits", "personality");

    private static final Set<String> WITH_ADDRESSES = Set.of("auxv", "mem");

    private static final long VIRTUAL_BYTES = 1L << 30;
    private static final long RESIDENT_BYTES = 64L << 20;
    private static final Pattern FILE_MAPPING = Pattern.compile("(?m)^(\\S+ \\S+ \\S+) (?!00:00)\\S+ \\d+ *(.*)$");
    private static final int MAPPING_NAME_COLUMN = 73;
    private static final Pattern KEPT_STATUS =
            Pattern.compile("(Umask|Tgid|Pid|PPid|NS\\w+|Threads|CapInh|CapPrm|CapEff):.*");
    private static final Pattern SIGNAL_STATUS = Pattern.compile("(SigPnd|ShdPnd|SigBlk|SigIgn|SigCgt):.*");
    private static final Map<Character, String> STATES =
            Map.of('R', "running", 'S', "sleeping", 'T', "stopped", 'Z', "zombie");

    // the numbers of the fields of stat in proc(5)
    private static final int STATE = 3;
    private static final int USER_TIME = 14;
    private static final int PRIORITY = 18;
    private static final int START_TIME = 22;
    private static final int VIRTUAL_SIZE = 23;
    private static final int RESIDENT_PAGES = 24;
    /** Parent, group, session, terminal, threads, the RSS limit, the exit signal and the exit code. */
    private static final Set<Integer> KEPT_FIELDS = Set.of(4, 5, 6, 7, 8, 20, 25, 38, 52);

    private static final Set<Integer> ADDRESS_AND_SIGNAL_FIELDS =
            Set.of(26, 27, 28, 31, 32, 33, 34, 45, 46, 47, 48, 49, 50, 51);

    private static final int DEFAULT_PRIORITY = 20;

    private final Kernel kernel;
    private final Sandbox sandbox;
    private final MachineClock clock;

    record Task(int pid, int tid) {
        /** Process 1 has started before the run, so its addresses and signal handlers vary. */
        boolean isInit() {
            return pid == 1;
        }
    }

    ProcessFiles(Kernel kernel, Sandbox sandbox, MachineClock clock) {
        this.kernel = kernel;
        this.sandbox = sandbox;
        this.clock = clock;
    }

    static boolean isUnchanged(Task task, String name) {
        return UNCHANGED.contains(name) || (WITH_ADDRESSES.contains(name) && !task.isInit());
    }

    Optional<String> text(Task task, String name) {
        return Optional.ofNullable(
                switch (StringUtils.substringBefore(name, '/')) {
                    case "stat" -> stat(task);
                    case "status" -> status(task);
                    case "statm" -> pages(VIRTUAL_BYTES) + " " + pages(RESIDENT_BYTES) + " 0 0 0 0 0\n";
                    case "schedstat" -> cpuTime(task) + " 0 0\n";
                    case "wchan" -> waitingCall(task);
                    case "maps" -> task.isInit() ? "" : maps(task);
                    case "fdinfo" -> StringUtils.substringBefore(real(task, name), "mnt_id:");
                    case "cgroup" -> "0::/\n";
                    case "oom_score", "oom_score_adj" -> "0\n";
                    case "io", "mounts", "mountinfo" -> FixedFiles.TEXTS.get("/proc/self/" + name);
                    default -> null;
                });
    }

    private String real(Task task, String name) {
        Path file = sandbox.outerPath(Path.of("/proc/" + task.pid() + "/task/" + task.tid(), name));
        return Unchecked.orThrow(() -> TextFile.of(file), _ -> new ErrnoException(Errno.EACCES));
    }

    private String stat(Task task) {
        String real = real(task, "stat");
        int afterName = real.lastIndexOf(')') + 1;
        var text = new StringBuilder(real.substring(0, afterName));
        int number = STATE;
        for (String field : StringUtils.split(real.substring(afterName)))
            text.append(' ').append(statField(task, number++, field));
        return text.append('\n').toString();
    }

    private Object statField(Task task, int number, String real) {
        if (KEPT_FIELDS.contains(number) || (ADDRESS_AND_SIGNAL_FIELDS.contains(number) && !task.isInit())) return real;
        return switch (number) {
            case STATE -> state(task);
            case USER_TIME -> cpuTime(task) / MachineClock.TICK;
            case PRIORITY -> DEFAULT_PRIORITY;
            case START_TIME -> clock.uptimeAtStart(task.pid()) / MachineClock.TICK;
            case VIRTUAL_SIZE -> VIRTUAL_BYTES;
            case RESIDENT_PAGES -> pages(RESIDENT_BYTES);
            default -> 0;
        };
    }

    private String status(Task task) {
        List<String> real = real(task, "status").lines().toList();
        List<String> lines = new ArrayList<>(List.of(real.getFirst()));
        char state = state(task);
        lines.add("State:\t" + state + " (" + STATES.get(state) + ")");
        real.stream().filter(KEPT_STATUS.asMatchPredicate()).forEach(lines::add);
        if (!task.isInit())
            real.stream().filter(SIGNAL_STATUS.asMatchPredicate()).forEach(lines::add);
        for (String name : List.of("Uid", "Gid")) lines.add(name + ":" + ("\t" + Sandbox.USER_ID).repeat(4));
        for (String name : List.of("VmPeak", "VmSize")) lines.add(name + ":\t" + Hardware.inKib(VIRTUAL_BYTES));
        for (String name : List.of("VmHWM", "VmRSS", "RssAnon"))
            lines.add(name + ":\t" + Hardware.inKib(RESIDENT_BYTES));
        SimProcess process = kernel.process(task.pid());
        SimNode node = process == null ? kernel.defaultNode() : process.node();
        lines.add("Cpus_allowed:\t" + Long.toHexString(Cpus.mask(node)));
        lines.add("Cpus_allowed_list:\t" + Cpus.range(node));
        return String.join("\n", lines) + "\n" + FixedFiles.TEXTS.get("/proc/self/status");
    }

    private char state(Task task) {
        if (task.isInit()) return 'S';
        SimThread thread = kernel.thread(task.tid());
        if (thread == null) return 'Z';
        if (thread.process().isPaused()) return 'T';
        return thread.isReady() ? 'R' : 'S';
    }

    private String waitingCall(Task task) {
        SimThread thread = kernel.thread(task.tid());
        return thread == null || thread.waiting() == null
                ? "0"
                : thread.call().sys().toString();
    }

    /** The first thread shows the time of its whole process. */
    private long cpuTime(Task task) {
        return task.tid() == task.pid() && !task.isInit() ? clock.cpuTime(task.pid()) : 0;
    }

    /** The inode number of a mapped file follows from its name. */
    private String maps(Task task) {
        return FILE_MAPPING.matcher(real(task, "maps")).replaceAll(line -> {
            String name = line.group(2);
            String columns = line.group(1) + " fe:00 " + Integer.toUnsignedString(name.hashCode()) + " ";
            return Matcher.quoteReplacement(StringUtils.rightPad(columns, MAPPING_NAME_COLUMN) + name);
        });
    }

    private static long pages(long bytes) {
        return bytes / Hardware.PAGE_BYTES;
    }
}
