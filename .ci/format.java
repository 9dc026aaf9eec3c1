///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Lists the Java files that palantir-java-format would change: --check FILE..., or --write FILE... to change them.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED
//MAIN format
//DEPS com.palantir.javaformat:palantir-java-format:2.103.0

import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.JavaFormatterOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A script of its own, since the formatter needs the compiler's internals, and an older okio than the kit. */
class format {
    /** The formatter would turn {@code //DEPS} into {@code // DEPS}, which JBang ignores. */
    private static final Pattern HEADER = Pattern.compile("\\A(?://.*\\R+)*");

    private static final Formatter FORMATTER = Formatter.createFormatter(JavaFormatterOptions.builder()
            .style(JavaFormatterOptions.Style.PALANTIR)
            .build());

    static void main(String[] args) {
        if (args.length < 2 || !List.of("--check", "--write").contains(args[0])) {
            System.err.println("usage: ./jbang .ci/format.java --check|--write FILE...");
            System.exit(2);
        }
        List.of(args).subList(1, args.length).parallelStream()
                .forEach(file -> process(Path.of(file), args[0].equals("--write")));
    }

    private static void process(Path file, boolean write) {
        try {
            String text = Files.readString(file);
            String formatted = formatBelowHeader(text);
            if (formatted.equals(text)) return;
            // a reflowed string can change the layout around it
            if (write) Files.writeString(file, formatBelowHeader(formatted));
            System.out.println(file);
        } catch (IOException | FormatterException e) {
            throw new IllegalStateException("cannot format " + file + ": " + e.getMessage(), e);
        }
    }

    private static String formatBelowHeader(String text) throws FormatterException {
        Matcher header = HEADER.matcher(text);
        int start = header.lookingAt() ? header.end() : 0;
        return text.substring(0, start) + FORMATTER.formatSourceAndFixImports(text.substring(start));
    }
}
