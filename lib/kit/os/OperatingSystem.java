package kit.os;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Skipped;

/**
 * All that is asked of the operating system beyond what Java knows. {@link Linux} tells it below /proc, {@link Mac} by its commands; nobody
 * else looks there. An {@link IOException} says what the system does not tell.
 */
public abstract class OperatingSystem {
    /** The state of a process that has ended, collected or not. */
    static final String GONE = "gone";

    private static final String SESSION = "use POSIX; POSIX::setsid(); exec {$ARGV[0]} @ARGV";
    private static final String HEEDING = "$SIG{INT} = 'DEFAULT'; exec {$ARGV[0]} @ARGV";
    /** What may stand before a program without being it. */
    private static final Set<String> BEFORE_PROGRAM =
            Set.of("setsid", "env", "--default-signal=INT", "perl", "-e", SESSION, HEEDING);

    private static final Pattern OPEN_FILE = Pattern.compile("/dev/(std|fd/|tty)|/proc/self/");

    private static final class Here {
        static final OperatingSystem SYSTEM = Files.isDirectory(Path.of("/proc/self"))
                ? new Linux(Path.of("/proc"), Path.of("/sys/fs/cgroup"))
                : new Mac(Mac::said);
    }

    /** The one that this JVM runs on. */
    public static OperatingSystem here() {
        return Here.SYSTEM;
    }

    /** Features that need Linux ask here, and not the JVM's properties, so that all of them agree. */
    public static boolean isLinux() {
        return here() instanceof Linux;
    }

    /** The CPU time of a process, and where the system tells, of its ended children. It is 0 if unknown. */
    long cpuMs(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
    }

    /** Whether a socket that is bound and does not listen refuses connections. On macOS they get no answer. */
    public abstract boolean refusesAtBoundPorts();

    /** A letter such as S, R or T for stopped; {@link #GONE} for a process that has ended, also where nobody collects it. */
    abstract String state(long pid) throws IOException;

    /** Processes that were started with this text in their environment, where each variable ends with a zero byte; those that the system shows to us. */
    abstract List<Long> startedWith(String text) throws IOException;

    Stream<ProcessHandle> descendants(ProcessHandle p) {
        return p.descendants();
    }

    /** TCP ports on which a process listens. */
    abstract Set<Integer> listening(long pid) throws IOException;

    /** Connections that clients hold open to {@code host:port} of IPv4. */
    abstract int established(String address) throws IOException;

    /** The established TCP connections of a process; none where the system does not list them. */
    public Set<Sockets.Connection> connections(long pid) {
        return Set.of();
    }

    /** The ports at the other end of open and recently closed connections to a port; empty if that is unknown. */
    public Optional<Set<Integer>> recentPeerPorts(int port) {
        return Optional.empty();
    }

    /** The paths of what a process has open for writing; none where the system does not list them. */
    public List<Path> filesOpenForWriting(long pid) {
        return List.of();
    }

    /** MiB that new processes can have without swapping, in a container what that has left; {@link Long#MAX_VALUE} where nobody tells. */
    public abstract long availableMib();

    /** Makes a process and its later children the kernel's first choice when memory runs out, where there is one. */
    public void offerToOomKiller(long pid) {}

    /** Memory of a process that is in RAM. */
    public abstract long residentMib(long pid) throws IOException;

    /** Descriptors that a process holds open. */
    public abstract int openFiles(long pid) throws IOException;

    /** How many descriptors of a process lead to each file, to deleted files, and to closed connections. */
    public Map<String, Long> descriptors(long pid) {
        return Map.of();
    }

    /** The folder with a file for each setting of the kernel. Those of the network belong to the reader's namespace. */
    public Path kernelSettings() {
        throw new Skipped("this operating system does not expose kernel settings as files");
    }

    /** The listening and established sockets in the network namespace of a process; none where there is no such list. */
    List<Sockets.Entry> socketTable(long pid) throws IOException {
        return List.of();
    }

    /**
     * The folder whose files tell all of a process. Only Linux has it. Elsewhere the path does not exist, so a reader
     * learns as little as of a process that has ended; a feature that depends on it asks {@link #isLinux} first.
     */
    public Path folder(long pid) {
        return Path.of("/nonexistent", String.valueOf(pid));
    }

    /** A line for each thread of a process: its name, and where the kernel has it wait. Empty where that is unknown. */
    public List<String> threadWaits(long pid) {
        return List.of();
    }

    /** By thread, for how many nanoseconds it ran and for how many it waited for a processor; nothing where the system does not tell. */
    public abstract Map<String, long[]> threads(long pid);

    /** The time in which processors had any work; 0 where the system does not tell. */
    public long busyNanos() {
        return 0;
    }

    /** The first port that the system gives to connections by itself. */
    public abstract int firstPortOfConnections() throws IOException;

    /** A loopback address that this machine has; {@link Skipped}, with the command that helps, where it has not, as a Mac has none but 127.0.0.1. */
    public InetAddress having(InetAddress loopback) {
        try (var probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(loopback, 0));
            return loopback;
        } catch (IOException e) {
            String address = loopback.getHostAddress();
            throw new Skipped(address + " is not an address of this machine (" + e.getMessage() + "); add it with: "
                    + commandFor(address));
        }
    }

    /** What gives this machine a loopback address, together with others of its kind. */
    abstract String commandFor(String loopback);

    /** Variables for a program that was built elsewhere, by which it finds libraries that people install. */
    public abstract Map<String, String> librariesFound();

    /** What stands before a command that Ctrl-C is to end though this JVM may ignore it, as the jobs in the background of a script do. */
    public abstract List<String> heedingInterrupts();

    /** What stands before a command that gets a session of its own, which Ctrl-C does not reach; nothing where neither setsid nor perl is there. */
    public static List<String> ownSession() {
        return onPath("setsid")
                .map(program -> List.of(program.toString()))
                .or(() -> onPath("perl").map(perl -> sessionBy(perl.toString())))
                .orElse(List.of());
    }

    static List<String> sessionBy(String perl) {
        return List.of(perl, "-e", SESSION);
    }

    static List<String> heedingBy(String perl) {
        return List.of(perl, "-e", HEEDING);
    }

    /** The first program with this name on the PATH. */
    public static Optional<Path> onPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(in -> Path.of(in, program))
                .filter(Files::isRegularFile)
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Whether a word of a command only says how the program after it begins. */
    public static boolean standsBefore(String word) {
        return BEFORE_PROGRAM.contains(word);
    }

    /** Whether an argument names an open file of its own process, as {@code <(…)} does. */
    public static boolean namesOpenFile(String argument) {
        return OPEN_FILE.matcher(argument).find();
    }
}
