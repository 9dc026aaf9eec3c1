package compile.incremental;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a class file that can affect the compilation of other files. It is compared as stubs: class files
 * without code, so that every attribute counts without being listed here.
 */
final class ClassApi {
    private static final Pattern TYPE_IN_SIGNATURE = Pattern.compile("L([^;<:(]+)[;<]");
    /** A try-with-resources statement and a for-each loop call these without naming them. */
    private static final Set<String> CALLED_IMPLICITLY = Set.of("close", "iterator");

    private record Member(String name, AccessFlags flags, ClassElement element) {
        boolean isVisible() {
            return !flags.has(AccessFlag.PRIVATE);
        }
    }

    private final ClassModel model;
    private final List<ClassElement> header = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();

    ClassApi(byte[] classFile) {
        model = ClassFile.of().parse(classFile);
        for (ClassElement element : model) {
            switch (element) {
                case FieldModel field -> add(field.fieldName(), field.flags(), field);
                case MethodModel method -> add(method.methodName(), method.flags(), method);
                case InnerClassesAttribute _, NestMembersAttribute _ -> {} // they change with method bodies
                default -> header.add(element);
            }
        }
        nesting().map(InnerClassesAttribute::of).ifPresent(header::add);
    }

    private void add(Utf8Entry name, AccessFlags flags, ClassElement element) {
        if (flags.has(AccessFlag.SYNTHETIC) || name.equalsString("<clinit>")) return;
        members.add(new Member(name.stringValue(), flags, element));
    }

    private Stream<InnerClassInfo> innerClasses() {
        return model.findAttribute(Attributes.innerClasses()).stream().flatMap(table -> table.classes().stream());
    }

    private Optional<InnerClassInfo> nesting() {
        return innerClasses()
                .filter(info -> info.innerClass().equals(model.thisClass()))
                .findFirst();
    }

    /** Whether it is a local or an anonymous class, which no other file can use. */
    boolean isLocal() {
        return model.findAttribute(Attributes.enclosingMethod()).isPresent();
    }

    String name() {
        return model.thisClass().asInternalName();
    }

    String simpleName() {
        return nesting()
                .flatMap(InnerClassInfo::innerName)
                .map(Utf8Entry::stringValue)
                .orElse(name().substring(name().lastIndexOf('/') + 1));
    }

    List<String> supertypes() {
        return Stream.concat(model.superclass().stream(), model.interfaces().stream())
                .map(ClassEntry::asInternalName)
                .toList();
    }

    /** The classes in its declaration and in those of its visible members. */
    Set<String> exposedTypes() {
        Set<String> types = new HashSet<>();
        for (PoolEntry entry : ClassFile.of().parse(stub(Member::isVisible)).constantPool()) {
            if (entry instanceof ClassEntry type) types.add(type.asInternalName());
            if (entry instanceof Utf8Entry text)
                TYPE_IN_SIGNATURE.matcher(text.stringValue()).results().forEach(type -> types.add(type.group(1)));
        }
        // A signature has "Outer<T>.Inner" in place of the binary name of a generic class's inner class.
        innerClasses()
                .filter(info -> !info.has(AccessFlag.STATIC))
                .filter(info -> info.outerClass()
                        .filter(outer -> types.contains(outer.asInternalName()))
                        .isPresent())
                .forEach(info -> types.add(info.innerClass().asInternalName()));
        return types;
    }

    /** The shape is all that matters to code which names neither the class nor a member, such as a lambda. */
    boolean hasSameShape(ClassApi other) {
        return agrees(other, this::isPartOfShape);
    }

    private boolean isPartOfShape(Member member) {
        boolean ofInterface = model.flags().has(AccessFlag.INTERFACE) && !member.flags.has(AccessFlag.STATIC);
        return member.isVisible()
                && (ofInterface || member.flags.has(AccessFlag.ENUM) || CALLED_IMPLICITLY.contains(member.name));
    }

    boolean hasSameVisibleMembers(ClassApi other) {
        return agrees(other, Member::isVisible);
    }

    /** The names of added, removed and changed members. Private ones count, since they can hide inherited ones. */
    Set<String> changedMembers(ClassApi other) {
        if (agrees(other, _ -> true)) return Set.of();
        return Stream.concat(members.stream(), other.members.stream())
                .map(Member::name)
                .distinct()
                .filter(name -> !agrees(other, member -> member.name.equals(name)))
                .collect(Collectors.toSet());
    }

    private boolean agrees(ClassApi other, Predicate<Member> included) {
        return Arrays.equals(stub(included), other.stub(included));
    }

    private byte[] stub(Predicate<Member> included) {
        return ClassFile.of().build(model.thisClass().asSymbol(), stub -> {
            header.forEach(stub);
            members.stream().filter(included).forEach(member -> addWithoutCode(member.element, stub));
        });
    }

    private static void addWithoutCode(ClassElement member, ClassBuilder stub) {
        if (member instanceof MethodModel method)
            stub.transformMethod(method, MethodTransform.dropping(CodeModel.class::isInstance));
        else stub.with(member);
    }
}
