package compile;

import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import kit.Leftovers;
import kit.Unchecked;

/**
 * Decides which code may run in a JVM that other cases use, too: code whose class files refer only to parts of the JDK
 * that keep no state of the JVM and need nothing that its process inherited.
 */
public final class SharedJvm {
    private static final Predicate<String> JDK =
            Pattern.compile("(javax?|jdk|sun|com/sun)/.*").asMatchPredicate();

    /** As {@code class.member}. A package does not include those below it. */
    private static final Predicate<String> ALLOWED = Pattern.compile(String.join(
                    "|",
                    "java/(io|lang|math|net|net/http|nio|nio/channels|nio/charset|nio/file|nio/file/attribute|sql|text)/[^/]+",
                    "java/util/((concurrent|concurrent/atomic|concurrent/locks|function|random|regex|stream|zip)/)?[^/]+",
                    "java/time/((format|temporal)/)?[^/]+",
                    "java/lang/(runtime/\\w+|invoke/(LambdaMetafactory|StringConcatFactory|ConstantBootstraps)|constant/\\w+)\\..*",
                    "java/security/(MessageDigest|SecureRandom|Key\\w*|cert/\\w+|spec/\\w+)\\..*",
                    "javax/(crypto|net)/.*",
                    "com/sun/net/httpserver/.*"))
            .asMatchPredicate();

    /** The classes of those packages that reach the JVM or its process, with the members that are harmless. */
    private static final Map<String, String> RESTRICTED = Map.ofEntries(
            Map.entry(
                    "java/lang/System",
                    "out|err|nanoTime|currentTimeMillis|arraycopy|getenv|getProperty|lineSeparator|identityHashCode"),
            Map.entry("java/lang/Runtime", "getRuntime|availableProcessors|version"),
            Map.entry("java/lang/IO", "print|println"),
            Map.entry("java/lang/Class", "get(Simple)?Name|desiredAssertionStatus|isInstance|cast|getEnumConstants"),
            Map.entry("java/lang/ClassLoader", ""),
            Map.entry("java/lang/ProcessBuilder", "(?!inheritIO).*"),
            Map.entry("java/lang/ProcessBuilder$Redirect", "(?!INHERIT).*"),
            Map.entry("java/io/FileDescriptor", "sync"),
            Map.entry("java/sql/DriverManager", "getConnection"),
            Map.entry("java/util/ServiceLoader", ""));

    /** The JDK's names for the setters of JVM-wide defaults, in any class. */
    private static final Predicate<String> GLOBAL_SETTER = Pattern.compile(
                    "setDefault.*|set.*(Handler|Impl|Socket)Factory|setFollowRedirects|setFileNameMap|setSerialFilter.*")
            .asMatchPredicate();

    private static volatile boolean spent;

    private SharedJvm() {}

    /** The first member that these classes use and that is not known to be safe. */
    public static Optional<String> objection(Path classes) {
        return Leftovers.tree(classes)
                .filter(it -> it.toString().endsWith(".class"))
                .flatMap(file -> objection(Unchecked.get(() -> Files.readAllBytes(file))).stream())
                .findFirst();
    }

    private static Optional<String> objection(byte[] classFile) {
        for (var entry : ClassFile.of().parse(classFile).constantPool())
            if (entry instanceof MemberRefEntry member
                    && !isSafe(member.owner().asInternalName(), member.name().stringValue()))
                return Optional.of(member.owner().asInternalName() + "." + member.name());
        return Optional.empty();
    }

    private static boolean isSafe(String type, String member) {
        return !JDK.test(type)
                || (ALLOWED.test(type + "." + member)
                        && member.matches(RESTRICTED.getOrDefault(type, ".*"))
                        && !GLOBAL_SETTER.test(member));
    }

    /** For code that is loaded in mid-case, such as a driver: if it is not safe, this JVM takes no further case. */
    public static void loads(Path classes) {
        if (objection(classes).isPresent()) spent = true;
    }

    /** The same for one class, such as a line of a shell. */
    public static void loads(byte[] classFile) {
        if (objection(classFile).isPresent()) spent = true;
    }

    public static boolean isSpent() {
        return spent;
    }
}
