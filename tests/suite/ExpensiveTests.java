package suite;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import kit.Repository;
import org.apache.commons.lang3.ArrayUtils;

/** The table in {@code tests/expensive.txt}: for each class, the paths whose change makes it run. */
record ExpensiveTests(Map<String, String[]> paths) {
    static ExpensiveTests read() throws IOException {
        Map<String, String[]> paths = new HashMap<>();
        for (String line : Files.readAllLines(Repository.find().root().resolve("tests/expensive.txt"))) {
            if (line.isBlank() || line.startsWith("#")) continue;
            String[] words = line.split(" +");
            String source = "tests/" + words[0].replace('.', '/') + ".java";
            paths.put(words[0], ArrayUtils.addAll(ArrayUtils.remove(words, 0), source, "lib/Casebook.java"));
        }
        return new ExpensiveTests(paths);
    }

    boolean leavesOut(String className, Changes changes) {
        return paths.containsKey(className) && !changes.touch(paths.get(className));
    }
}
