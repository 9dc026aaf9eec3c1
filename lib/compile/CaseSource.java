package compile;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.DiagnosticListener;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import kit.Unchecked;

/** Edits the source text of a case. */
public final class CaseSource {
    private CaseSource() {}

    /** Turns {@code Case.run(args, BODY)} into {@code Case.run(args, METHOD(BODY))}; empty without such a call. */
    public static Optional<String> wrapBody(String source, String method) {
        JavacTask task = parser(source, _ -> {});
        CompilationUnitTree unit = Unchecked.get(task::parse).iterator().next();
        List<Tree> bodies = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
                if (call.getMethodSelect().toString().matches("(kit\\.)?Case\\.run"))
                    bodies.add(call.getArguments().getLast());
                return super.visitMethodInvocation(call, null);
            }
        }.scan(unit, null);
        SourcePositions positions = Trees.instance(task).getSourcePositions();
        return bodies.stream()
                .findFirst()
                .map(body -> new StringBuilder(source)
                        .replace(
                                (int) positions.getStartPosition(unit, body),
                                (int) positions.getEndPosition(unit, body),
                                method + "("
                                        + source.substring(
                                                (int) positions.getStartPosition(unit, unwrapped(body)),
                                                (int) positions.getEndPosition(unit, unwrapped(body)))
                                        + ")")
                        .toString());
    }

    private static JavacTask parser(String source, DiagnosticListener<JavaFileObject> errors) {
        var file = SimpleJavaFileObject.forSource(URI.create("string:///Case.java"), source);
        return (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, errors, List.of("-proc:none"), null, List.of(file));
    }

    private static String inClass(String statements) {
        return "class A {{\n" + statements + "\n}}";
    }

    /** Whether this text parses as statements, as a call with its semicolon does and a sum does not. */
    public static boolean isStatement(String text) {
        var errors = new DiagnosticCollector<JavaFileObject>();
        Unchecked.get(parser(inClass(text), errors)::parse);
        return errors.getDiagnostics().isEmpty();
    }

    /** The expression that a declaration gives to this variable. */
    public static Optional<String> initializer(String declaration, String variable) {
        String source = inClass(declaration);
        JavacTask task = parser(source, _ -> {});
        CompilationUnitTree unit = Unchecked.get(task::parse).iterator().next();
        SourcePositions positions = Trees.instance(task).getSourcePositions();
        var block = (BlockTree)
                ((ClassTree) unit.getTypeDecls().getFirst()).getMembers().getFirst();
        return block.getStatements().stream()
                .flatMap(it -> it instanceof VariableTree declared
                                && declared.getName().contentEquals(variable)
                        ? Stream.ofNullable(declared.getInitializer())
                        : Stream.empty())
                .findFirst()
                .map(value -> source.substring(
                        (int) positions.getStartPosition(unit, value), (int) positions.getEndPosition(unit, value)));
    }

    /** A saved finding is wrapped already. */
    private static Tree unwrapped(Tree body) {
        return body instanceof MethodInvocationTree call
                        && call.getMethodSelect().toString().matches("(?s)(hunt\\.)?Replay\\.on.*\\.of")
                ? call.getArguments().getFirst()
                : body;
    }
}
