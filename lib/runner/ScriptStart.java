package runner;

import compile.CaseCompiler;
import compile.CompileError;
import compile.MainClass;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import kit.Repository;
import kit.ScriptFile;
import kit.cleanup.CommandEnd;
import kit.os.ClassPath;

/**
 * Runs a script of one file that needs the kit: {@code ./jbang} starts this class in place of JBang, which would start itself, a compiler and an
 * archiver first. Compiles in this JVM what is new, and then is the script. Arguments: the checkout, the script, and the script's own.
 */
public final class ScriptStart {
    private static final int DOES_NOT_COMPILE = 1;

    private ScriptStart() {}

    public static void main(String[] args) throws Throwable {
        run(
                Path.of(args[1]),
                Arrays.copyOfRange(args, 2, args.length),
                new CaseCompiler(new Repository(Path.of(args[0]))));
    }

    /** Throws what the script throws. */
    static void run(Path script, String[] arguments, CaseCompiler compiler) throws Throwable {
        Path file = script.toAbsolutePath().normalize();
        System.setProperty(ScriptFile.PROPERTY, file.toString());
        System.setProperty(ScriptFile.CHECKOUT, compiler.repository().root().toString());
        try {
            Path classes = compiler.compile(List.of(file), List.of()).getFirst();
            var loader = ClassPath.loader(List.of(classes), ScriptStart.class.getClassLoader()); // stays open
            MainClass.call(loader.loadClass(MainClass.of(file, classes)), arguments);
        } catch (CompileError e) {
            System.err.println(e.whole());
            CommandEnd.with(DOES_NOT_COMPILE);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
