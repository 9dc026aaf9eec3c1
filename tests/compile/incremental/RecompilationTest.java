package compile.incremental;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each way in which an edit reaches files that were not edited. */
@Tag("long")
class RecompilationTest {
    /** A title with the number of recompiled files or "error", the classes before, and after "+" the edited ones. */
    private static final String SCENARIOS = """
        a method body: 1
        A: class A { static int f() { return 1; } }
        U: class U { int n = A.f(); }
        +A: class A { static int f() { Runnable r = () -> new Object() {}; return 2; } }

        a private member: 1
        A: class A { class In {} }
        U: class U { A.In in; }
        +A: class A { class In { private int own; } }

        a method that an indirect user does not call: 2
        A: class A { void f() {} }
        B: class B { static A a; }
        U: class U { { B.a.f(); } }
        +A: class A { void f() {} void g() {} }

        a chain of constants: 3
        A: class A { static final int N = 1; }
        B: class B { static final int M = A.N + 1; }
        U: @SuppressWarnings("" + B.M) class U { int n = B.M; }
        +A: class A { static final int N = 2; }

        a constant that returns to the edited file: 2
        A: class A { static final int N = 1; static final int K = B.M; }
        B: class B { static final int M = A.N; }
        +A: class A { static final int N = 2; static final int K = B.M; }

        an outdated constant that would be a duplicate label: 2
        A: class A { static final int N = 1; { switch (0) { case N, B.M -> {} } } }
        B: class B { static final int M = A.N + 1; }
        +A: class A { static final int N = 2; { switch (0) { case N, B.M -> {} } } }

        the same beside a class without a file of its own: 4
        A: class A { H h; static final int N = 1; { switch (0) { case N, B.M -> {} } } }
        B: class B { static final int M = A.N + 1; } class H {}
        +A: class A { H h; static final int N = 2; { switch (0) { case N, B.M -> {} } } }

        a constant behind a Unicode escape: 2
        A: class A { static final int N = 1; }
        U: class U { int n = \\u0041.N; }
        +A: class A { static final int N = 2; }

        a removed constant: error
        A: class A { static final int N = 1; }
        U: class U { int n = A.N; }
        +A: class A {}

        an overload in a class that the caller never names: 3
        A: class A { void f(long n) {} }
        B: class B { static java.util.List<A> all; }
        U: class U { { B.all.getFirst().f(1); } }
        +A: class A { void f(long n) {} void f(int n) {} }

        an overload in an inner class of a generic class: 3
        A: class A<T> { class In { void f(long n) {} } }
        B: class B { static java.util.List<A<String>.In> all; }
        U: class U { { B.all.getFirst().f(1); } }
        +A: class A<T> { class In { void f(long n) {} void f(int n) {} } }

        a constructor: 2
        A: class A {}
        U: class U extends A {}
        +A: class A { A(int... more) {} }

        the interface of a lambda: 3
        A: interface A { void run(); }
        B: class B { static void take(A a) {} }
        U: class U { { B.take(() -> {}); } }
        +A: interface A { void go(); }

        an abstract method of a distant superclass: error
        A: abstract class A {}
        B: abstract class B extends A {}
        U: class U { Object o = new B() {}; }
        +A: abstract class A { abstract void f(); }

        an exception that becomes checked: error
        A: class A extends RuntimeException {}
        B: class B { static void f() throws A {} }
        U: class U { void g() { B.f(); } }
        +A: class A extends Exception {}

        an implicit close: error
        A: class A implements AutoCloseable { public void close() {} }
        B: class B { static A a; }
        U: class U { void g() { try (var r = B.a) {} } }
        +A: class A implements AutoCloseable { public void close() throws Exception {} }

        an enum constant that a switch lacks: error
        A: enum A { X }
        B: class B { static A a; }
        U: class U { int n = switch (B.a) { case X -> 1; }; }
        +A: enum A { X, Y }

        a permitted class that a switch lacks: error
        A: sealed interface A { record X() implements A {} }
        U: class U { int f(A a) { return switch (a) { case A.X x -> 1; }; } }
        +A: sealed interface A { record X() implements A {} record Y() implements A {} }

        a private field that hides an inherited one: error
        A: class A { int n; }
        B: class B extends A {}
        U: class U { int m = new B().n; }
        +B: class B extends A { private int n; }

        a nested class that becomes private: error
        A: class A { interface In {} }
        U: class U { A.In in; }
        +A: class A { private interface In {} }

        the retention of an annotation: 2
        A: import java.lang.annotation.*; @Retention(RetentionPolicy.SOURCE) @interface A {}
        U: @A class U {}
        +A: import java.lang.annotation.*; @Retention(RetentionPolicy.RUNTIME) @interface A {}

        a new class that shadows one of the JDK: 2
        U: class U { Process process; }
        +Process: class Process {}

        a deleted class that shadowed one of the JDK: 1
        Process: class Process { class In {} }
        U: class U { Process process; }
        +Process:

        a deleted class in an unused import: error
        q/A: public class A {}
        q/B: public class B {}
        U: import q.A; class U {}
        +q/A:

        the last class of an imported package: error
        q/A: public class A {}
        U: import q.*; class U {}
        +q/A:

        a class that moves to another file: 2
        A: class A {} class Moved {}
        B: class B {}
        +A: class A {}
        +B: class B {} class Moved {}

        a class that another file declares, too: error
        A: class A {} class Twice {}
        +B: class B {} class Twice {}
        """;

    record Scenario(String title, String outcome, List<String> lines) {
        String[] classes(boolean edited) {
            return lines.stream()
                    .filter(line -> line.startsWith("+") == edited)
                    .map(line -> edited ? line.substring(1) : line)
                    .toArray(String[]::new);
        }

        @Override
        public String toString() {
            return title;
        }
    }

    static Stream<Scenario> scenarios() {
        return Stream.of(SCENARIOS.split("\n\n")).map(text -> {
            String[] heading = text.lines().findFirst().orElseThrow().split(": ");
            return new Scenario(heading[0], heading[1], text.lines().skip(1).toList());
        });
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void anEditGivesTheResultOfACleanBuild(Scenario scenario, @TempDir Path root) throws IOException {
        var project = new SampleProject(root);
        project.save("Unrelated: class Unrelated {}");
        project.save(scenario.classes(false));
        project.build();
        project.save(scenario.classes(true));
        boolean compiles = project.assertAgreesWithJavac(scenario.title);
        assertThat("it compiles", compiles, is(!scenario.outcome.equals("error")));
        if (compiles) assertThat(project.progress, contains(startsWith("compiled " + scenario.outcome + " of ")));
    }
}
