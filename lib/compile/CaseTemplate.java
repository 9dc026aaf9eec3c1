package compile;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import kit.Header;
import kit.Repository;
import kit.cli.SystemNames;

/** The header and the class name of a case that is about to be written to this file. */
public record CaseTemplate(Path file, Repository repository) {
    private static final String KIT = "lib/Casebook.java";

    /** The file's name without its number, in camel case. */
    public String className() {
        String name = Arrays.stream(
                        Header.nameOf(file).replaceFirst("^\\d+_", "").split("_"))
                .filter(word -> !word.isEmpty())
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
        // a shorter name may be that of an imported class, such as Case or Partition
        return name.matches("[A-Z].*[A-Z].*") ? name : "My" + name;
    }

    /** The kit as {@code //DEPS} names it from there: by its path from a checkout, or else as it is installed. */
    public String kit() {
        if (repository.isInstalled() && !file.startsWith(repository.root()))
            return Repository.COORDINATES + repository.version();
        String path =
                file.getParent().relativize(repository.root().resolve(KIT)).toString();
        // JBang splits the line at these characters; ./jbang takes a path that leads nowhere for its own kit
        return path.matches(".*[\\s,;].*") ? "../" + KIT : path;
    }

    /** The lines that every case begins with. */
    public String header(String description, String mainClass, String system) {
        return """
            ///usr/bin/env jbang "$0" "$@" ; exit $?
            //DESCRIPTION %s
            //JAVA 25+
            //RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
            //MAIN %s
            //DEPS %s
            //SYSTEM %s
            """.formatted(
                        description.strip().replaceAll("\\s+", " "), mainClass, kit(), SystemNames.documented(system));
    }
}
