package runner.shell;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.Map;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControl.ClassBytecodes;
import org.junit.jupiter.api.Test;

public class SnippetExecutionTest {
    private static volatile Thread caller;

    /** Stands for a snippet. The engine has listed the threads once its caller waits. */
    public static boolean isJoined() {
        return caller.getState() == Thread.State.WAITING;
    }

    @Test
    void aSnippetBeginsAfterTheEngineHasListedItsThreads() throws Exception {
        caller = Thread.currentThread();
        try (ExecutionControl engine = new SnippetExecution().createExecutionControl(null, Map.of());
                var code = getClass().getResourceAsStream("SnippetExecutionTest.class")) {
            engine.load(new ClassBytecodes[] {new ClassBytecodes(getClass().getName(), code.readAllBytes())});
            for (int i = 0; i < 200; i++) assertThat(engine.invoke(getClass().getName(), "isJoined"), is("true"));
        }
    }
}
