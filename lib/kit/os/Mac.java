package kit.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Unchecked;

/**
 * macOS, by what its own commands print, and whatever other system has no /proc. It shows the environment of programs that people
 * install, such as Java, and hides that of its own, such as sh.
 */
final class Mac extends OperatingSystem {
    private static final String PS = "/bin/ps";
    private static final String LSOF = "/usr/sbin/lsof";
    private static final Pattern LISTENING = Pattern.compile("(?m) TCP \\S*:(\\d+) \\(LISTEN\\)");
    private static final Pattern DESCRIPTOR = Pattern.compile("(?m)^\\S+ +\\d+ +\\S+ +\\d+\\D");
    private static final Pattern PAGE = Pattern.compile("page size of (\\d+) bytes");
    /** What programs can have: pages of files and of nobody. */
    private static final Pattern PAGES_TO_GIVE = Pattern.compile("(?m)^Pages (?:free|inactive|speculative): +(\\d+)");

    private static final int FIRST_OF_CONNECTIONS = 49_152; // net.inet.ip.portrange.first
    private final Commands commands;

    /** Runs one and returns what it prints, which may be nothing. */
    interface Commands {
        String said(String... line) throws IOException;
    }

    Mac(Commands commands) {
        this.commands = commands;
    }

    /** In English, and without our tag, by which it would be taken for one of those that it lists. */
    static String said(String... line) throws IOException {
        var builder = ChildProcess.of(line).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        Process process = builder.start();
        process.getOutputStream().close();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    @Override
    String state(long pid) throws IOException {
        String state = commands.said(PS, "-o", "state=", "-p", "" + pid).strip();
        if (state.isEmpty() && ProcessHandle.of(pid).isPresent())
            throw new IOException("ps says nothing of process " + pid);
        return state.isEmpty() || state.startsWith("Z") ? GONE : state.substring(0, 1);
    }

    @Override
    List<Long> startedWith(String text) throws IOException {
        String wanted = text.replace('\0', ' ');
        return commands.said(PS, "-AEww", "-o", "pid=,command=")
                .lines()
                .filter(line -> (line + " ").contains(wanted))
                .map(line -> Long.valueOf(line.strip().split(" ", 2)[0]))
                .toList();
    }

    @Override
    Set<Integer> listening(long pid) throws IOException {
        Set<Integer> ports = new TreeSet<>();
        found(LISTENING, commands.said(LSOF, "-nP", "-a", "-p", "" + pid, "-iTCP", "-sTCP:LISTEN"))
                .forEach(m -> ports.add(Integer.valueOf(m.group(1))));
        return ports;
    }

    /** Both ends are listed; of the one that clients found, the address stands first. */
    @Override
    int established(String address) throws IOException {
        String port = address.substring(address.lastIndexOf(':') + 1);
        return (int) found(
                        Pattern.compile("(?m) TCP " + Pattern.quote(address) + "->"),
                        commands.said(LSOF, "-nP", "-iTCP:" + port, "-sTCP:ESTABLISHED"))
                .count();
    }

    @Override
    public long availableMib() {
        return Unchecked.orElse(Long.MAX_VALUE, () -> {
            String said = commands.said("/usr/bin/vm_stat");
            long page = found(PAGE, said)
                    .mapToLong(m -> Long.parseLong(m.group(1)))
                    .findFirst()
                    .orElseThrow(() -> new IOException("no size of pages"));
            return found(PAGES_TO_GIVE, said)
                                    .mapToLong(m -> Long.parseLong(m.group(1)))
                                    .sum()
                            * page
                    >> 20;
        });
    }

    @Override
    public long residentMib(long pid) throws IOException {
        String kib = commands.said(PS, "-o", "rss=", "-p", "" + pid).strip();
        if (!kib.matches("\\d+")) throw new IOException("ps tells no memory of process " + pid);
        return Long.parseLong(kib) >> 10;
    }

    @Override
    public int openFiles(long pid) throws IOException {
        int open = (int)
                found(DESCRIPTOR, commands.said(LSOF, "-nP", "-p", "" + pid)).count();
        if (open == 0) throw new IOException("lsof tells no files of process " + pid);
        return open;
    }

    @Override
    public Map<String, long[]> threads(long pid) {
        return Map.of();
    }

    @Override
    public boolean refusesAtBoundPorts() {
        return false;
    }

    @Override
    public int firstPortOfConnections() {
        return FIRST_OF_CONNECTIONS;
    }

    /** Links between nodes take many (docs/contracts/log.md#how-kafka-is-run), all of which one line gives. */
    @Override
    String commandFor(String loopback) {
        return loopback.matches("127[.]1[.][1-9][.][1-9]")
                ? "for a in 127.1.{1..9}.{1..9}; do sudo ifconfig lo0 alias $a; done"
                : "sudo ifconfig lo0 alias " + loopback;
    }

    /** Programs look at one place for each library; here are those of Homebrew and MacPorts, and the usual ones, which a list replaces. */
    @Override
    public Map<String, String> librariesFound() {
        String brew = System.getenv().getOrDefault("HOMEBREW_PREFIX", "/opt/homebrew");
        return Map.of(
                "DYLD_FALLBACK_LIBRARY_PATH",
                String.join(
                        ":",
                        brew + "/opt/openssl@3/lib",
                        brew + "/lib",
                        "/opt/local/libexec/openssl3/lib",
                        "/opt/local/lib",
                        "/usr/local/lib",
                        "/usr/lib"));
    }

    /** It does not tell whether this JVM ignores them. */
    @Override
    public List<String> heedingInterrupts() {
        return onPath("perl").map(perl -> heedingBy(perl.toString())).orElse(List.of());
    }

    private static Stream<MatchResult> found(Pattern pattern, String said) {
        return pattern.matcher(said).results();
    }
}
