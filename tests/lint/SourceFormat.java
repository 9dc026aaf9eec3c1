package lint;

import cluster.Script;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.Repository;

/** Runs {@code .ci/format.java}. */
public final class SourceFormat {

    private SourceFormat() {}

    /** Formats the files that the linter checks, and returns those that changed. */
    public static List<String> apply() throws IOException {
        return run(SourceFiles.toCheck(), true);
    }

    /** Returns the files that are not formatted; with {@code write}, it formats them. */
    static List<String> run(List<Path> files, boolean write) {
        if (files.isEmpty()) return List.of();
        List<String> command = new ArrayList<>(
                Script.of(".ci/format.java", Repository.find(), Map.of()).command());
        command.add(write ? "--write" : "--check");
        files.forEach(file -> command.add(file.toString()));
        return ChildProcess.output(ChildProcess.of(command).directory(SourceFiles.ROOT.toFile()), Map.of())
                .lines()
                .sorted()
                .toList();
    }
}
