package probe.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Puts a call of the hook at the start of each method. Returns an encoded {@link InstrumentedClass}. */
public final class Instrumenter implements UnaryOperator<byte[]> {
    @Override
    public byte[] apply(byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        ClassWriter writer = new ClassWriter(reader, 0);
        // it is overwritten later, so it must be none of the class's own constants
        int placeholder = Integer.MIN_VALUE;
        while (writer.newConst(placeholder) < reader.getItemCount()) placeholder++;
        Methods methods = new Methods(writer, reader.getClassName().replace('/', '.'), placeholder);
        reader.accept(methods, 0);
        byte[] changed = writer.toByteArray();
        return InstrumentedClass.encode(
                methods.found, changed, new ClassReader(changed).getItem(writer.newConst(placeholder)));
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
                visitLdcInsn(firstId);
                visitLdcInsn(found.size());
                visitInsn(Opcodes.IADD);
                visitMethodInsn(Opcodes.INVOKESTATIC, "probe/agent/Hook", "enter", "(I)V", false);
            }

            @Override
            public void visitLineNumber(int line, Label start) {
                if (source.isEmpty() && file != null) source = file + ":" + line;
                super.visitLineNumber(line, start);
            }

            @Override
            public void visitMaxs(int stack, int locals) {
                found.add("function " + function + " " + source + "\n");
                super.visitMaxs(Math.max(2, stack), locals);
            }
        }
    }
}
