package deploy.guard;

import com.google.common.base.Suppliers;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Unchecked;
import kit.os.Namespaces;
import kit.os.OperatingSystem;

/** Makes the user's folders read-only for a process tree. It needs Linux 5.19, but no privilege and no namespace. */
final class Landlock {
    /**
     * Landlock only grants rights, so this grants all kinds of write (0x7ff2; 0x4002 for a file) to everything beside
     * the paths that lead to a protected one. Calls 444 to 446 create a ruleset, add a rule, and enforce it.
     */
    private static final String SCRIPT = """
        my @protected = splice @ARGV, 0, shift;
        my @writable = splice @ARGV, 0, shift;
        my $version = syscall 444, 0, 0, 1;
        $version >= 2 or die "no Landlock";
        my $rights = $version == 2 ? 0x3ff2 : 0x7ff2;
        my $ruleset = syscall 444, my $handled = pack("Q", $rights), 8, 0;
        sub grant {
            sysopen my $file, $_[0], 010000000 or return;
            syscall 445, $ruleset, 1, my $rule = pack("Ql", -d $file ? $rights : $rights & 0x4002, fileno $file), 0;
        }
        sub visit {
            my $path = shift;
            return if -l $path or grep { $_ eq $path } @protected;
            return grant $path unless grep { index($_, "$path/") == 0 } @protected;
            opendir my $folder, "$path/" or return;
            visit("$path/$_") for grep { !/\\A\\.\\.?\\z/ } readdir $folder;
        }
        visit "";
        grant $_ for @writable;
        syscall(446, $ruleset, 0) == 0 or die "Landlock: $!";
        exec { $ARGV[0] } @ARGV or die "$ARGV[0]: $!";
        """;

    private static final Supplier<Boolean> AVAILABLE = Suppliers.memoize(() -> Unchecked.orElse(false, () -> {
        var trial = Stream.concat(words(List.of(Path.of("/none")), List.of()).stream(), Stream.of("true"));
        return ChildProcess.run(ChildProcess.of(trial.toList())).exitCode() == 0;
    }));

    private Landlock() {}

    static boolean isAvailable() {
        return OperatingSystem.isLinux() && AVAILABLE.get();
    }

    /** The words before a command. */
    static List<String> words(List<Path> readOnly, List<Path> writable) {
        return Stream.of(
                        Stream.of(Namespaces.program("setpriv"), "--no-new-privs"),
                        Stream.of(Namespaces.program("perl"), "-e", SCRIPT, "--"),
                        counted(readOnly),
                        counted(writable))
                .flatMap(words -> words)
                .toList();
    }

    private static Stream<String> counted(List<Path> paths) {
        return Stream.concat(
                Stream.of(String.valueOf(paths.size())), paths.stream().map(Path::toString));
    }
}
