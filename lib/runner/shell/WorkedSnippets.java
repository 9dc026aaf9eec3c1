package runner.shell;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.execution.DirectExecutionControl;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControlProvider;
import jdk.jshell.spi.ExecutionEnv;
import kit.os.ClassPath;

/**
 * Finds the snippets of a shell that compiled, and those among them that threw. A second JShell compiles them again. It
 * runs nothing, but meets the same calls in the same order as the first one, whose outcomes it is given.
 */
final class WorkedSnippets implements ExecutionControlProvider {
    private final List<Boolean> outcomes;
    private final List<Snippet> compiled = new ArrayList<>();
    private final Set<Snippet> thrown = new LinkedHashSet<>();
    private int startUpLeft;
    /** JShell's prompt numbers the typed snippets that compile, and names a value such as {@code $3} after its snippet. */
    private int nextNumber = 1;

    private int calls;
    private boolean hasThrown;

    private WorkedSnippets(int startUp, List<Boolean> outcomes) {
        startUpLeft = startUp;
        this.outcomes = outcomes;
    }

    /**
     * Sorts the snippets of one shell. The result is empty if the second shell makes other calls than the first, as
     * when a line uses a name after its {@code /drop}.
     *
     * @param saved the file of {@code /save -all}
     * @param startUp the number of snippets in the start-up script, with which that file begins
     * @param outcomes whether each call of the first shell worked
     */
    static Optional<WorkedSnippets> of(String saved, int startUp, List<Boolean> outcomes) {
        var snippets = new WorkedSnippets(startUp, outcomes);
        try (JShell shell = JShell.builder()
                .executionEngine(snippets, Map.of())
                .tempVariableNameGenerator(() -> "$" + snippets.nextNumber)
                .build()) {
            shell.addToClasspath(ClassPath.OWN);
            snippets.replay(shell, saved);
        }
        return Optional.of(snippets).filter(it -> it.calls == outcomes.size());
    }

    /** In their order. */
    List<Snippet> compiled() {
        return compiled;
    }

    /** Those that ended with an exception, and failed no check. */
    Set<Snippet> thrown() {
        return thrown;
    }

    private void replay(JShell shell, String saved) {
        var source = new StringBuilder();
        int repeats = 0;
        for (String line : saved.lines().toList()) {
            source.append(line).append('\n');
            var completion = shell.sourceCodeAnalysis().analyzeCompletion(source.toString());
            if (!completion.completeness().isComplete()) continue;
            // a declaration of several variables is saved once for each
            repeats = repeats > 0
                    ? repeats - 1
                    : evaluate(shell, source.toString().strip()) - 1;
            source.setLength(0);
        }
        // these refer to a name that was never declared
        compiled.removeIf(it -> shell.status(it).isActive() && shell.status(it) != Snippet.Status.VALID);
    }

    /** Returns the number of its snippets. */
    private int evaluate(JShell shell, String source) {
        hasThrown = false;
        List<Snippet> made = shell.eval(source).stream()
                .filter(event -> event.causeSnippet() == null)
                .map(SnippetEvent::snippet)
                .toList();
        List<Snippet> active =
                made.stream().filter(it -> shell.status(it).isActive()).toList();
        compiled.addAll(active);
        if (startUpLeft > 0) startUpLeft -= made.size();
        else nextNumber += active.size();
        if (hasThrown) thrown.addAll(active);
        return made.size();
    }

    @Override
    public String name() {
        return "replay";
    }

    @Override
    public ExecutionControl generate(ExecutionEnv environment, Map<String, String> parameters) {
        return new DirectExecutionControl() {
            @Override
            public void load(ClassBytecodes[] classes) {
                // nothing runs
            }

            @Override
            public void redefine(ClassBytecodes[] classes) throws NotImplementedException {
                throw new NotImplementedException("as in the first shell");
            }

            @Override
            public String invoke(String className, String methodName) {
                hasThrown |= calls < outcomes.size() && !outcomes.get(calls);
                calls++;
                return "";
            }

            @Override
            public String varValue(String className, String variable) {
                return "";
            }
        };
    }
}
