package probe;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** The {@link CodeSites} of a JVM: a class that calls the agent before its monitors, calls, fields and arrays. */
public record ClassSites(byte[] classFile, List<Site> sites) {
    private static final Pattern SYNCHRONIZERS =
            Pattern.compile("java/(util/concurrent/.*|lang/(Thread|invoke/VarHandle))");
    private static final Pattern WITHOUT_SHARED_STATE = Pattern.compile(
            "probe/agent/Hook|java/lang/(String(Builder)?|Math|Boolean|Byte|Character|Short|Integer|Long|Float|Double)");

    public enum Kind {
        /** A monitor, or a call into the JDK's synchronizers. */
        SYNCHRONIZATION,
        CALL,
        LOAD,
        ELEMENT_LOAD,
        STORE
    }

    /**
     * One instruction.
     *
     * @param number counts the sites of its class
     * @param subject the field that it accesses, or else its method
     */
    public record Site(String function, int number, String subject, String line, Kind kind) {
        /** Its name, which holds for one build. */
        public String place() {
            return function + "+" + number;
        }
    }

    /** The sites get consecutive ids. Empty for a skipped class, and one that ASM cannot read or that grows too large. */
    public static Optional<ClassSites> of(byte[] original, int firstId, boolean coversLibraries) {
        try {
            var reader = new ClassReader(original);
            String owner = reader.getClassName();
            Pattern skipped = coversLibraries ? OwnCode.JVM_TOOLS : OwnCode.JVM_LIBRARIES;
            if (skipped.matcher(owner.replace('/', '.')).lookingAt()) return Optional.empty();
            var writer = new ClassWriter(reader, 0);
            var members = new Members(writer, owner, firstId);
            reader.accept(members, 0);
            return Optional.of(new ClassSites(writer.toByteArray(), members.sites));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    private static final class Members extends ClassVisitor {
        private final List<Site> sites = new ArrayList<>();
        private final Set<String> finalFields = new HashSet<>();
        private final String owner;
        private final int firstId;
        private String file;

        Members(ClassWriter writer, String owner, int firstId) {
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
        public FieldVisitor visitField(int access, String name, String type, String signature, Object value) {
            if ((access & Opcodes.ACC_FINAL) != 0) finalFields.add(owner + "." + name);
            return super.visitField(access, name, type, signature, value);
        }

        /** Other threads wait for a class's initializer. */
        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
            MethodVisitor method = super.visitMethod(access, name, type, signature, thrown);
            if (name.equals("<clinit>") || (access & Opcodes.ACC_BRIDGE) != 0) return method;
            return new Body(method, owner.replace('/', '.') + "." + name, (access & Opcodes.ACC_SYNCHRONIZED) != 0);
        }

        /** Each action of a thread has a site before it, so the next site is also the one after a monitor. */
        private final class Body extends MethodVisitor {
            private final String function;
            private final boolean isSynchronized;
            private final Set<Label> cleanups = new HashSet<>();
            private String line;
            /** The handler that exits a monitor covers itself, so a stack overflow in it would loop forever. */
            private boolean isInCleanup;

            Body(MethodVisitor method, String function, boolean isSynchronized) {
                super(Opcodes.ASM9, method);
                this.function = function;
                this.isSynchronized = isSynchronized;
                line = function;
            }

            @Override
            public void visitLineNumber(int number, Label start) {
                if (file != null) line = file + ":" + number;
                super.visitLineNumber(number, start);
            }

            @Override
            public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
                if (type == null) cleanups.add(handler);
                super.visitTryCatchBlock(start, end, handler, type);
            }

            @Override
            public void visitLabel(Label label) {
                isInCleanup |= cleanups.contains(label);
                super.visitLabel(label);
            }

            @Override
            public void visitInsn(int opcode) {
                boolean isMonitor = opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT;
                boolean isReturn = opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
                if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) addSite(Kind.ELEMENT_LOAD, function);
                else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) addSite(Kind.STORE, function);
                else if ((isMonitor && !isInCleanup) || (isReturn && isSynchronized))
                    addSite(Kind.SYNCHRONIZATION, function);
                if (opcode == Opcodes.ATHROW || isReturn) isInCleanup = false;
                super.visitInsn(opcode);
            }

            @Override
            public void visitFieldInsn(int opcode, String holder, String name, String type) {
                String field = holder + "." + name;
                boolean isStore = opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC;
                if (!finalFields.contains(field) && !holder.startsWith("java/"))
                    addSite(isStore ? Kind.STORE : Kind.LOAD, field);
                super.visitFieldInsn(opcode, holder, name, type);
            }

            /** Any method may be synchronized, or use a collection that is not. */
            @Override
            public void visitMethodInsn(int opcode, String holder, String name, String type, boolean isInterface) {
                if (!name.equals("<init>")
                        && !WITHOUT_SHARED_STATE.matcher(holder).matches())
                    addSite(SYNCHRONIZERS.matcher(holder).matches() ? Kind.SYNCHRONIZATION : Kind.CALL, function);
                super.visitMethodInsn(opcode, holder, name, type, isInterface);
            }

            private void addSite(Kind kind, String subject) {
                super.visitLdcInsn(firstId + sites.size());
                String hook = kind == Kind.STORE ? "visitStore" : "visit";
                super.visitMethodInsn(Opcodes.INVOKESTATIC, "probe/agent/SiteHook", hook, "(I)V", false);
                sites.add(new Site(function, sites.size(), subject, line, kind));
            }

            @Override
            public void visitMaxs(int stack, int locals) {
                super.visitMaxs(stack + 1, locals);
            }
        }
    }
}
