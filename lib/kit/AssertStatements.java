package kit;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ConstantDescs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Enables Java's {@code assert} in the class files of cases, drivers and shell lines.
 *
 * <p>javac guards each {@code assert} by a static flag, which the class's initializer sets from the JVM's options.
 * Without that assignment the flag stays false, so the assertions run in any JVM and under any class loader. Libraries
 * and servers are compiled elsewhere, and keep the JVM's default.
 */
public final class AssertStatements {
    private static final String FLAG = "$assertionsDisabled";

    private AssertStatements() {}

    /** Rewrites the class files below a folder that the compiler has just filled, and returns the folder. */
    public static Path enableIn(Path classes) throws IOException {
        List<Path> files = Leftovers.tree(classes)
                .filter(file -> file.toString().endsWith(".class"))
                .toList();
        for (Path file : files) {
            byte[] classFile = Files.readAllBytes(file);
            if (dependsOnJvm(classFile)) Files.write(file, enabled(classFile));
        }
        return classes;
    }

    /** Returns the class file with its assertions enabled. */
    public static byte[] enabled(byte[] classFile) {
        if (!dependsOnJvm(classFile)) return classFile;
        // computing stack maps would load the classes that the initializer uses
        ClassFile format = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
        return format.transformClass(
                format.parse(classFile),
                ClassTransform.transformingMethods(AssertStatements::isInitializer, (method, element) -> {
                    if (element instanceof CodeModel code) copyWithoutAssignment(code, method);
                    else method.with(element);
                }));
    }

    private static void copyWithoutAssignment(CodeModel code, MethodBuilder method) {
        method.withCode(copy -> {
            for (CodeElement element : code) {
                if (assignsFlag(element)) copy.pop();
                else copy.with(element);
            }
            code.findAttribute(Attributes.stackMapTable())
                    .ifPresent(frames -> copy.with(StackMapTableAttribute.of(frames.entries())));
        });
    }

    /** Throws a {@link UsageError} if this class was compiled elsewhere, as by an IDE, and skips its assertions. */
    public static void requireEnabled(Class<?> type) {
        Class<?> outermost = type.getNestHost();
        if (outermost.desiredAssertionStatus()) return;
        if (Stream.of(outermost.getNestMembers())
                .map(AssertStatements::classFile)
                .anyMatch(AssertStatements::dependsOnJvm))
            throw new UsageError(outermost.getName() + " has assert statements that this JVM would skip:"
                    + " start it with -ea, or rebuild a JBang script with jbang --fresh");
    }

    private static byte[] classFile(Class<?> type) {
        return Unchecked.get(() -> {
            try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
                return in == null ? new byte[0] : in.readAllBytes();
            }
        });
    }

    private static boolean dependsOnJvm(byte[] classFile) {
        // most classes have no assert, and need not be parsed
        return new String(classFile, StandardCharsets.ISO_8859_1).contains(FLAG)
                && ClassFile.of().parse(classFile).methods().stream()
                        .filter(AssertStatements::isInitializer)
                        .flatMap(method -> method.code().stream())
                        .flatMap(CodeModel::elementStream)
                        .anyMatch(AssertStatements::assignsFlag);
    }

    private static boolean isInitializer(MethodModel method) {
        return method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
    }

    private static boolean assignsFlag(CodeElement element) {
        return element instanceof FieldInstruction field
                && field.opcode() == Opcode.PUTSTATIC
                && field.name().equalsString(FLAG);
    }
}
