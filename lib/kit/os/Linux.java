package kit.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.TextFile;
import kit.Unchecked;
import kit.simulated.SimulatedProcesses;
import kit.simulated.Simulator;

/** Linux, also in a container, which keeps all in files. */
final class Linux extends OperatingSystem {
    private static final Pattern INTERRUPTS_IGNORED =
            Pattern.compile("SigIgn:\\s+\\p{XDigit}*[2367abefABEF]$", Pattern.MULTILINE);
    private static final int EXEC_LIMIT_MS = 500;
    private static final long MS_PER_TICK = 10;
    private final Path proc;
    private final LinuxSockets sockets;
    private final Memory memory;

    /** @param groups where control groups are mounted */
    Linux(Path proc, Path groups) {
        this.proc = proc;
        sockets = new LinuxSockets(proc);
        memory = new Memory(proc, groups);
    }

    @Override
    String state(long pid) throws IOException {
        if (Simulator.isInside()) return SimulatedProcesses.state(pid);
        if (ProcessHandle.of(pid).isEmpty()) return GONE;
        try {
            String state = stat(pid).state();
            return "ZX".contains(state) && entries(pid, "task") <= 1
                    ? GONE
                    : state; // while a thread of it is left, so are its ports
        } catch (IOException e) {
            if (ProcessHandle.of(pid).isEmpty()) return GONE;
            throw e;
        }
    }

    /** (A plain loop, as in the {@link Reaper}.) */
    @Override
    List<Long> startedWith(String text) {
        List<Long> found = new ArrayList<>();
        String[] names = proc.toFile().list();
        if (names == null) return found;
        Set<String> skipped = kernelThreads();
        for (String name : names)
            if (Character.isDigit(name.charAt(0)) && !skipped.contains(name) && carries(Long.parseLong(name), text))
                found.add(Long.valueOf(name));
        return found;
    }

    /** They are most of the processes, and have no environment. A container sees none. */
    private Set<String> kernelThreads() {
        boolean visible = words(proc.resolve("2/comm"))[0].strip().equals("kthreadd");
        return visible ? Set.copyOf(List.of(words(proc.resolve("2/task/2/children")))) : Set.of();
    }

    private boolean carries(long pid, String text) {
        String environment = Unchecked.orElse("", () -> environment(pid)); // ended, or not ours to read
        return environment.isEmpty() ? otherThreadCarries(pid, text) : environment.contains(text);
    }

    /** Once its main thread has ended, only the other threads show the environment of a process. */
    private boolean otherThreadCarries(long pid, String text) {
        if (!Unchecked.orElse(false, () -> stat(pid).hasLostMainThread())) return false;
        return tasks(pid).stream()
                .map(task -> Unchecked.orElse("", () -> bytes(pid, "task/" + task.getFileName() + "/environ")))
                .anyMatch(environment -> environment.contains(text));
    }

    /** The kernel shows an empty environment while a process is in execve, so that call is awaited. */
    private String environment(long pid) throws IOException {
        String environment = bytes(pid, "environ");
        if (!environment.isEmpty()) return environment;
        for (int waitedMs = 0; waitedMs < EXEC_LIMIT_MS && stat(pid).isInExec(); waitedMs++)
            LockSupport.parkNanos(1_000_000); // does not throw: an interrupted case still has to kill its servers
        return bytes(pid, "environ");
    }

    @Override
    long cpuMs(ProcessHandle process) {
        return Unchecked.orElse(0L, () -> {
            ProcessStat stat = stat(process.pid());
            return MS_PER_TICK * (stat.cpuTicks() + stat.cpuTicksOfEndedChildren());
        });
    }

    @Override
    public boolean refusesAtBoundPorts() {
        return true;
    }

    private ProcessStat stat(long pid) throws IOException {
        return ProcessStat.in(folder(pid));
    }

    /** Asks the threads of the process, where the kernel lists their children: Java reads every process there is. */
    @Override
    Stream<ProcessHandle> descendants(ProcessHandle p) {
        if (!Files.exists(proc.resolve("thread-self/children")) || !p.isAlive()) return p.descendants();
        return tasks(p.pid()).stream()
                .flatMap(task -> Stream.of(words(task.resolve("children"))))
                .filter(pid -> !pid.isEmpty())
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }

    private List<Path> tasks(long pid) {
        return Leftovers.entries(proc.resolve(pid + "/task"));
    }

    private static String[] words(Path file) {
        return TextFile.orEmpty(file).split(" ");
    }

    @Override
    Set<Integer> listening(long pid) throws IOException {
        return sockets.listening(pid);
    }

    @Override
    int established(String address) throws IOException {
        return sockets.established(address);
    }

    @Override
    public Set<Sockets.Connection> connections(long pid) {
        return Unchecked.orElse(Set.of(), () -> sockets.connections(pid));
    }

    @Override
    public Optional<Set<Integer>> recentPeerPorts(int port) {
        return Unchecked.orElse(Optional.empty(), () -> Optional.of(sockets.recentPeerPorts(port)));
    }

    /** The link of a descriptor has the permissions with which the file was opened. */
    @Override
    public List<Path> filesOpenForWriting(long pid) {
        if (Simulator.isInside()) return SimulatedProcesses.filesOpenForWriting(pid);
        List<Path> files = new ArrayList<>();
        for (Path descriptor : Leftovers.entries(proc.resolve(pid + "/fd")))
            Unchecked.quietly(() -> {
                var mode = Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS);
                if (mode.contains(PosixFilePermission.OWNER_WRITE)) files.add(Files.readSymbolicLink(descriptor));
            });
        return files;
    }

    @Override
    public long availableMib() {
        return memory.leftMib();
    }

    @Override
    public void offerToOomKiller(long pid) {
        Unchecked.quietly(() -> Files.writeString(folder(pid).resolve("oom_score_adj"), "1000")); // it may have ended
    }

    @Override
    public long residentMib(long pid) throws IOException {
        String told = bytes(pid, "status")
                .lines()
                .filter(line -> line.startsWith("VmRSS:"))
                .findFirst()
                .orElse("0");
        return Long.parseLong(told.replaceAll("\\D", "")) >> 10;
    }

    @Override
    public Path kernelSettings() {
        return proc.resolve("sys");
    }

    @Override
    List<Sockets.Entry> socketTable(long pid) throws IOException {
        return sockets.table(pid);
    }

    @Override
    public Path folder(long pid) {
        return proc.resolve(String.valueOf(pid));
    }

    @Override
    public int openFiles(long pid) throws IOException {
        return entries(pid, "fd");
    }

    @Override
    public Map<String, Long> descriptors(long pid) {
        Map<String, Long> counts = new HashMap<>();
        for (String file : Unchecked.orElse(List.<String>of(), () -> sockets.targets(pid)))
            if (file.startsWith("/") && !file.startsWith("/memfd:"))
                counts.merge(
                        file.endsWith(" (deleted)") ? "deleted files open" : "descriptors of " + file, 1L, Long::sum);
        counts.put("connections that the other side has closed", Unchecked.orElse(0L, () -> sockets.halfClosed(pid)));
        return counts;
    }

    @Override
    public Map<String, long[]> threads(long pid) {
        Map<String, long[]> all = new HashMap<>();
        for (Path task : tasks(pid)) all.put(task.toString(), ranAndWaited(words(task.resolve("schedstat"))));
        return all;
    }

    @Override
    public List<String> threadWaits(long pid) {
        List<String> lines = new ArrayList<>();
        for (Path task : tasks(pid))
            lines.add(task.getFileName() + " "
                    + String.join(" ", words(task.resolve("comm"))).strip() + ": "
                    + words(task.resolve("wchan"))[0].replaceFirst("^0$", "running"));
        return lines;
    }

    /** The columns are hundredths of a second; 4 and 5 are idle. */
    @Override
    public long busyNanos() {
        String[] ticks = TextFile.orEmpty(proc.resolve("stat")).split("\\s+", 10);
        return IntStream.of(1, 2, 3, 6, 7, 8)
                .filter(i -> i < ticks.length)
                .mapToLong(i -> Long.parseLong(ticks[i]) * 10_000_000)
                .sum();
    }

    /** Zeros if the thread has just ended, or this kernel does not count. */
    private static long[] ranAndWaited(String[] words) {
        return words.length < 3 ? new long[2] : new long[] {Long.parseLong(words[0]), Long.parseLong(words[1])};
    }

    /** Only the first read of such a file gives anything, and {@link Files#readAllBytes} begins with a single byte. */
    @Override
    public int firstPortOfConnections() throws IOException {
        var range = Files.readAllLines(proc.resolve("sys/net/ipv4/ip_local_port_range"), StandardCharsets.ISO_8859_1);
        return Integer.parseInt(range.getFirst().strip().split("\\s+")[0]);
    }

    @Override
    String commandFor(String loopback) {
        return "sudo ip link set lo up; sudo ip address replace 127.0.0.1/8 dev lo";
    }

    @Override
    public Map<String, String> librariesFound() {
        return Map.of();
    }

    @Override
    public List<String> heedingInterrupts() {
        if (Simulator.isInside()) return List.of(); // a simulation begins with default actions
        String status = TextFile.orEmpty(proc.resolve("self/status"));
        return INTERRUPTS_IGNORED.matcher(status).find() ? List.of("env", "--default-signal=INT") : List.of();
    }

    private String bytes(long pid, String file) throws IOException {
        return new String(Files.readAllBytes(proc.resolve(pid + "/" + file)), StandardCharsets.ISO_8859_1);
    }

    private int entries(long pid, String folder) throws IOException {
        String[] names = proc.resolve(pid + "/" + folder).toFile().list();
        if (names == null) throw new IOException("the " + folder + " of process " + pid + " cannot be read");
        return names.length;
    }
}
