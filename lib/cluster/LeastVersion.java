package cluster;

import java.lang.module.ModuleDescriptor.Version;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.ChildProcess;
import kit.SetupError;
import kit.Unchecked;
import kit.cleanup.CommandEnd;

/** Programs of the machine that are too old are named, with the version that would do, before a case misses what they lack. */
public final class LeastVersion {
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)+");
    private static final Map<String, String> SAID = new ConcurrentHashMap<>();

    static {
        CommandEnd.thenForget(SAID::clear);
    }

    private LeastVersion() {}

    /** @param ask the option by which it tells its version; @param why this much is needed. Throws {@link SetupError} when it is older, or is not there */
    public static void of(String program, String least, String ask, String why) {
        require(program, SAID.computeIfAbsent(program, p -> said(p, ask)), least, why);
    }

    static void require(String program, String said, String least, String why) {
        Matcher version = NUMBER.matcher(said);
        if (!version.find()) throw new SetupError(program + " prints no version; need " + least + "+: " + why);
        if (Version.parse(version.group()).compareTo(Version.parse(least)) < 0)
            throw new SetupError(program + " " + version.group() + " is too old; need " + least + "+: " + why);
    }

    private static String said(String program, String ask) {
        return Unchecked.get(
                "cannot run " + program,
                () -> ChildProcess.run(ChildProcess.of(program, ask)).text());
    }
}
