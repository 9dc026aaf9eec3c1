package systems.own;

import java.nio.file.Path;
import java.util.regex.Pattern;
import kit.Case;
import kit.DriverCopy;
import kit.Repository;

/** A driver of {@code drivers/}, by the name of its class, for a release that a case has chosen. */
public record BundledDriver(DriverCopy copy) {
    /** The library is {@code group:artifact:version}; the file names it in another version. */
    public static BundledDriver ofLibrary(String name, String library) {
        int colon = library.lastIndexOf(':');
        Pattern version = DriverCopy.versionOf(Pattern.quote(library.substring(0, colon)));
        return new BundledDriver(new DriverCopy(original(name), version, library.substring(colon + 1)));
    }

    /** The program replaces the one that the file looks for. */
    public static BundledDriver ofProgram(String name, Path program) {
        Pattern call = Pattern.compile("(node\\.program\\(\"[^\"]*\"\\))");
        return new BundledDriver(new DriverCopy(original(name), call, '"' + program.toString() + '"'));
    }

    /** The unchanged file. */
    public static Path original(String name) {
        return Repository.find().root().resolve("drivers").resolve(name + ".java");
    }

    Path file(Case c) {
        return copy.write(c.repository());
    }
}
