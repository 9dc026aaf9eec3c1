package probe.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Puts a call of the hook at the start of each method, and appends "NAME SOURCE" to the list at its id. */
public final class Instrumenter implements BiFunction<byte[], List<String>, byte[]> {
    @Override
    public byte[] apply(byte[] bytes, List<String> functions) {
        ClassReader reader = new ClassReader(bytes);
        ClassWriter writer = new ClassWriter(reader, 0);
        Methods methods = new Methods(writer, reader.getClassName().replace('/', '.'), functions.size());
        reader.accept(methods, 0);
        byte[] changed = writer.toByteArray();
        functions.addAll(methods.found);
        return changed;
    }

    private static final class Methods extends ClassVisitor {
        private final List<String> found = new ArrayList<>();
        private final String owner;
        private final int firstId;
        private String file;

        Methods(ClassWriter writer, String owner, int firstId) {
            super(Opcodes.ASM9, writer);
            this.owner = owner;
            this.firstId = firstId;
        }

        @Override
        public void visitSource(String source, String debug) {
            file = source;
            super.visitSource(source, debug);
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
            MethodVisitor method = super.visitMethod(access, name, type, signature, thrown);
            return (access & Opcodes.ACC_BRIDGE) != 0 ? method : new Body(method, owner + "." + name);
        }

        private final class Body extends MethodVisitor {
            private final String function;
            private String source = "";

            Body(MethodVisitor method, String function) {
                super(Opcodes.ASM9, method);
                this.function = function.replace(' ', '_');
            }

            @Override
            public void visitCode() {
                super.visitCode();
                visitLdcInsn(firstId + found.size());
                visitMethodInsn(Opcodes.INVOKESTATIC, "probe/agent/Hook", "enter", "(I)V", false);
            }

            @Override
            public void visitLineNumber(int line, Label start) {
                if (source.isEmpty() && file != null) source = file + ":" + line;
                super.visitLineNumber(line, start);
            }

            @Override
            public void visitMaxs(int stack, int locals) {
                found.add(function + " " + source);
                super.visitMaxs(Math.max(1, stack), locals);
            }
        }
    }
}
