package compile;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;

/**
 * Runs javac on several cores. Each thread compiles a shard of the files, and reads the declarations of the others
 * from the {@code --source-path}.
 *
 * <p>JBang has no option for another compiler, so {@code ./jbang} passes this file to javac's launcher with {@code -J}.
 * It runs from source before the kit exists, and may use only the JDK.
 */
final class ParallelJavac {
    /** The launcher passes its own main class, followed by the compiler's arguments. */
    private static final String JAVAC_MAIN = "jdk.compiler/com.sun.tools.javac.Main";

    private static final int MAX_SHARDS = 4;
    private static final long HEAP_PER_SHARD = 400L << 20;

    record Result(int exitCode, String messages) {}

    private ParallelJavac() {}

    static void main(String[] args) {
        List<String> all = List.of(args);
        Runtime runtime = Runtime.getRuntime();
        long affordable = Math.min(runtime.availableProcessors(), runtime.maxMemory() / HEAP_PER_SHARD);
        Result result =
                compile(all.subList(all.indexOf(JAVAC_MAIN) + 1, all.size()), Math.clamp(affordable, 1, MAX_SHARDS));
        System.err.print(result.messages());
        System.exit(result.exitCode());
    }

    /** After an error, one compiler takes all files, so that the outcome does not depend on the number of shards. */
    static Result compile(List<String> arguments, int shards) {
        List<String> files =
                arguments.stream().filter(ParallelJavac::isSource).sorted().toList();
        if (shards == 1 || files.size() < shards) return javac(arguments);
        List<Result> results = IntStream.range(0, shards)
                .parallel()
                .mapToObj(i -> files.subList(i * files.size() / shards, (i + 1) * files.size() / shards))
                .map(shard -> compileShard(arguments, shard))
                .toList();
        if (results.stream().anyMatch(result -> result.exitCode() != 0)) return javac(arguments);
        return new Result(
                0,
                String.join(
                        "", results.stream().map(Result::messages).distinct().toList()));
    }

    private static Result compileShard(List<String> arguments, List<String> files) {
        List<String> own = new ArrayList<>(arguments);
        own.removeIf(ParallelJavac::isSource);
        own.add("-implicit:none");
        own.addAll(files);
        return javac(own);
    }

    private static boolean isSource(String argument) {
        return argument.endsWith(".java");
    }

    private static Result javac(List<String> arguments) {
        var messages = new StringWriter();
        var writer = new PrintWriter(messages);
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        int exitCode = javac.run(writer, writer, arguments.toArray(String[]::new));
        return new Result(exitCode, messages.toString());
    }
}
