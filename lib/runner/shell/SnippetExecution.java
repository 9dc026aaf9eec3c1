package runner.shell;

import compile.SharedJvm;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import jdk.jshell.execution.LocalExecutionControl;
import jdk.jshell.execution.LocalExecutionControlProvider;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionEnv;
import kit.AssertStatements;
import kit.AssertionCheck;

/**
 * JShell's local engine, without its race. That engine starts a snippet, lists the threads of its group, and joins them
 * all. If the snippet has started a pool's thread by then, the shell hangs. Here a snippet waits for the join.
 */
public final class SnippetExecution extends LocalExecutionControlProvider {
    static final String NAME = "casebook";

    private static final Duration POLL = Duration.ofMillis(1);
    private static final List<Boolean> OUTCOMES = new CopyOnWriteArrayList<>();
    /** The engine can call only a static method without arguments. */
    private static volatile Snippet current;

    private record Snippet(Method method, Thread caller) {}

    /** Whether each call of the open shell has returned or has failed a check, in their order. */
    static List<Boolean> outcomes() {
        return List.copyOf(OUTCOMES);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public ExecutionControl createExecutionControl(ExecutionEnv environment, Map<String, String> parameters) {
        OUTCOMES.clear();
        return new LocalExecutionControl() {
            @Override
            public void load(ClassBytecodes[] classes)
                    throws ClassInstallException, NotImplementedException, EngineTerminationException {
                for (ClassBytecodes snippet : classes) SharedJvm.loads(snippet.bytecodes());
                super.load(Stream.of(classes)
                        .map(it -> new ClassBytecodes(it.name(), AssertStatements.enabled(it.bytecodes())))
                        .toArray(ClassBytecodes[]::new));
            }

            @Override
            protected String invoke(Method method) throws Exception {
                current = new Snippet(method, Thread.currentThread());
                int failedChecks = failedChecks();
                boolean hasReturned = false;
                try {
                    String value = super.invoke(SnippetExecution.class.getMethod("runOnceJoined"));
                    hasReturned = true;
                    return value;
                } finally {
                    OUTCOMES.add(hasReturned || failedChecks() > failedChecks);
                }
            }
        };
    }

    private static int failedChecks() {
        Bindings bindings = Bindings.open();
        return bindings == null ? 0 : bindings.c().unexpected().size();
    }

    /** The engine calls this on the snippet's thread. */
    public static Object runOnceJoined() throws Throwable {
        Snippet snippet = current;
        while (snippet.caller.getState() != Thread.State.WAITING) LockSupport.parkNanos(POLL.toNanos());
        try {
            return snippet.method.invoke(null);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof AssertionError failed)
                throw AssertionCheck.fail(Bindings.open().c(), failed);
            throw e.getCause();
        }
    }
}
