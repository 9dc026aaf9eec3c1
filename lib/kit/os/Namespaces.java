package kit.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Unchecked;

/**
 * Starts a JVM in network and mount namespaces of its own, where it may build a network without root
 * (docs/reference/network-faults.md). A running JVM cannot enter a user namespace, since it has several threads.
 */
public final class Namespaces {
    /** Holds the pid of the JVM that was started inside; its children inherit the variable, but are not meant. */
    private static final String OWNER = "CASEBOOK_NAMESPACE_OWNER";

    private static final List<String> PROGRAMS = List.of("unshare", "nsenter", "setpriv", "mount", "ip");
    /** Kernel settings that forbid unprivileged user namespaces. */
    private static final List<Setting> SETTINGS = List.of(
            new Setting("kernel.apparmor_restrict_unprivileged_userns", "1", "0"),
            new Setting("kernel.unprivileged_userns_clone", "0", "1"),
            new Setting("user.max_user_namespaces", "0", "15000"));

    private record Setting(String name, String forbidding, String allowing) {
        boolean forbids(Path sysctl) {
            Path file = sysctl.resolve(name.replace('.', '/'));
            return Unchecked.orElse(
                    false,
                    () -> Files.readAllLines(file, StandardCharsets.ISO_8859_1).contains(forbidding));
        }
    }

    private Namespaces() {}

    /** Whether this JVM was started by {@link #start}. */
    public static boolean isInside() {
        return String.valueOf(ProcessHandle.current().pid()).equals(System.getenv(OWNER));
    }

    /** Tries it out. Returns why this machine does not allow it, with the remedy. */
    public static Optional<String> unavailable() {
        if (!OperatingSystem.isLinux()) return Optional.of("it needs Linux; use a virtual machine");
        List<String> missing =
                PROGRAMS.stream().filter(name -> find(name).isEmpty()).toList();
        if (!missing.isEmpty())
            return Optional.of("there is no " + String.join(", ", missing) + "; install util-linux and iproute2");
        Path settings = OperatingSystem.here().kernelSettings();
        String trial = "\"$0\" link add trial type veth && \"$0\" rule add iif trial lookup 100 && echo 1" + " >"
                + settings.resolve("net/ipv4/ip_forward");
        var tried = Unchecked.get(
                () -> ChildProcess.run(ChildProcess.of(entering(List.of("sh", "-c", trial, program("ip"))))));
        if (tried.exitCode() == 0) return Optional.empty();
        return Optional.of(tried.text().strip().lines().findFirst().orElse("unshare failed") + "; "
                + remedy(settings, "util-linux 2.35 and the kernel module veth"));
    }

    /** Names the kernel setting that forbids user namespaces, or else the caller's requirements. */
    public static String remedy(Path sysctl, String requirements) {
        return SETTINGS.stream()
                .filter(setting -> setting.forbids(sysctl))
                .findFirst()
                .map(setting ->
                        "an administrator can allow it: sudo sysctl -w " + setting.name + "=" + setting.allowing)
                .orElse("it needs " + requirements + ", and in a container docker run --privileged");
    }

    /** Starts a JVM inside. It has no route to the outside, so this JVM runs its {@link OuterCommands}. */
    public static Process start(ProcessBuilder jvm) throws IOException {
        jvm.command(entering(jvm.command().stream()
                .filter(word -> !word.matches("-D(https?\\.p|socksP)roxy.*"))
                .toList()));
        jvm.environment().keySet().removeIf(name -> name.matches("(?i)(https?|all)_proxy"));
        return OuterCommands.serve(jvm);
    }

    /** Root needs no user namespace, and could not become another user in one. */
    private static List<String> entering(List<String> command) {
        List<String> line = new ArrayList<>(List.of(program("unshare"), "--net", "--mount", "--propagation", "slave"));
        if (!isRoot()) line.addAll(List.of("--user", "--map-current-user", "--keep-caps"));
        line.addAll(
                List.of("sh", "-c", "export " + OWNER + "=$$; \"$0\" link set lo up && exec \"$@\"", program("ip")));
        line.addAll(command);
        return line;
    }

    /** The words before a server's command that take away the capabilities which this JVM has inside. */
    public static List<String> withoutCapabilities() {
        if (!isInside()) return List.of();
        return List.of(
                program("setpriv"), "--inh-caps=-all", "--ambient-caps=-all", "--bounding-set=-net_admin,-sys_admin");
    }

    /** The command by which a person in another terminal runs a client inside. */
    public static String commandToJoin() {
        return "nsenter -t " + ProcessHandle.current().pid() + (isRoot() ? " -n" : " -n -U --preserve-credentials");
    }

    public static String program(String name) {
        return find(name).map(Path::toString).orElse(name);
    }

    /** Some systems keep {@code ip} off the PATH of ordinary users. */
    private static Optional<Path> find(String name) {
        return OperatingSystem.onPath(name)
                .or(() -> Stream.of("/usr/sbin", "/sbin")
                        .map(folder -> Path.of(folder, name))
                        .filter(Files::isExecutable)
                        .findFirst());
    }

    public static boolean isRoot() {
        return Unchecked.get(() -> Files.getAttribute(
                        OperatingSystem.here().folder(ProcessHandle.current().pid()), "unix:uid"))
                .equals(0);
    }
}
