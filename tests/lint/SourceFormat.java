package lint;

import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.JavaFormatterOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.ChildProcess;
import kit.ClassPath;
import kit.Unchecked;

/** Runs palantir-java-format. It needs the compiler's internals, and so a JVM of its own. */
public final class SourceFormat {
    /** The formatter would turn {@code //DEPS} into {@code // DEPS}, which JBang ignores. */
    private static final Pattern HEADER = Pattern.compile("\\A(?://.*\\R+)*");

    private static final String WRITE = "--write";

    private SourceFormat() {}

    /** Formats all linted files, and returns those that changed. */
    public static List<String> apply() throws IOException {
        return run(SourceFiles.linted(), true);
    }

    /** Returns the files that are not formatted; with {@code write}, it formats them. */
    static List<String> run(List<Path> files, boolean write) {
        List<String> command =
                new ArrayList<>(List.of(ChildProcess.OWN_JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        for (String part : List.of("api", "code", "file", "main", "parser", "tree", "util"))
            command.add("--add-exports=jdk.compiler/com.sun.tools.javac." + part + "=ALL-UNNAMED");
        command.addAll(List.of("-cp", ClassPath.OWN, SourceFormat.class.getName(), write ? WRITE : "--check"));
        files.forEach(file -> command.add(file.toString()));
        return ChildProcess.output(ChildProcess.of(command).directory(SourceFiles.ROOT.toFile()), Map.of())
                .lines()
                .sorted()
                .toList();
    }

    static void main(String[] args) {
        Formatter formatter = Formatter.createFormatter(JavaFormatterOptions.builder()
                .style(JavaFormatterOptions.Style.PALANTIR)
                .build());
        List.of(args).subList(1, args.length).parallelStream()
                .map(Path::of)
                .forEach(file -> Unchecked.run("cannot format " + file, () -> {
                    String text = Files.readString(file);
                    String formatted = format(formatter, text);
                    if (formatted.equals(text)) return;
                    if (args[0].equals(WRITE)) Files.writeString(file, formatted);
                    System.out.println(file);
                }));
    }

    private static String format(Formatter formatter, String text) throws FormatterException {
        Matcher header = HEADER.matcher(text);
        int start = header.lookingAt() ? header.end() : 0;
        String body = text.substring(start);
        String formatted = formatter.formatSourceAndFixImports(body);
        // a reflowed string can change the layout around it
        if (!formatted.equals(body)) formatted = formatter.formatSourceAndFixImports(formatted);
        return text.substring(0, start) + formatted;
    }
}
