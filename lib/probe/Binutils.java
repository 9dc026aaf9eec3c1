package probe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.ChildProcess;
import kit.Unchecked;
import kit.os.OperatingSystem;
import org.apache.commons.lang3.StringUtils;

/** Demangles names and finds source lines, if the machine has these tools. */
final class Binutils {
    private Binutils() {}

    /** Leaves out parameter types and Rust's hashes, so that a name survives a rebuild. */
    static List<String> demangle(List<String> symbols) throws IOException {
        boolean mangled = symbols.stream().anyMatch(name -> name.startsWith("_Z") || name.startsWith("_R"));
        if (!mangled || OperatingSystem.onPath("c++filt").isEmpty()) return symbols;
        Path input = Files.createTempFile("casebook-symbols-", ".txt");
        try {
            Files.write(input, symbols);
            var filter =
                    ChildProcess.of("c++filt", "--no-params", "--no-verbose").redirectInput(input.toFile());
            List<String> names = ChildProcess.run(filter).text().lines().toList();
            return names.size() == symbols.size() ? names : symbols;
        } finally {
            Files.delete(input);
        }
    }

    /** The last line of the answer is the function itself, and earlier ones are inlined into it. */
    static Optional<String> source(Path program, long address) {
        if (OperatingSystem.onPath("addr2line").isEmpty()) return Optional.empty();
        var lookup = ChildProcess.of("addr2line", "--inlines", "--exe=" + program, Long.toHexString(address));
        return Unchecked.orElse("", () -> ChildProcess.run(lookup).text())
                .lines()
                .map(line -> StringUtils.substringBefore(line, " (discriminator"))
                .filter(line -> line.matches(".+:[1-9]\\d*"))
                .reduce((_, last) -> last);
    }
}
