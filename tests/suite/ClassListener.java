package suite;

import java.util.ArrayList;
import java.util.List;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Hears how the tests of one class end, and makes a {@link ClassResult} of it. */
final class ClassListener implements TestExecutionListener {
    private static final int STACK_LINES = 12;
    private final String name;
    private final long startNanos = System.nanoTime();
    private final double startCpu = CpuTime.seconds();
    private final List<String> notes = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private TestPlan plan;
    private int passed;
    private int skipped;

    ClassListener(String name) {
        this.name = name;
    }

    /** Fails the class if it left processes running. Otherwise the next case in this JVM would be blamed for them. */
    void leaked(List<String> processes) {
        if (processes.isEmpty()) return;
        String reason = "processes left running: " + processes;
        notes.add("  ✗ " + reason);
        failures.add(name + "\n  " + reason);
    }

    ClassResult result() {
        return new ClassResult(
                name,
                (System.nanoTime() - startNanos) / 1e9,
                CpuTime.seconds() - startCpu,
                passed,
                failures.size(),
                skipped,
                notes,
                failures);
    }

    @Override
    public void testPlanExecutionStarted(TestPlan begun) {
        plan = begun;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        skipped++;
        notes.add("  - " + path(test) + ": " + reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
            case ABORTED -> {
                skipped++;
                notes.add("  - " + path(test) + ": "
                        + result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
            }
            case FAILED -> {
                notes.add("  ✗ " + test.getDisplayName());
                failures.add(path(test) + "\n"
                        + result.getThrowable().map(ClassListener::shown).orElse("  (no reason given)"));
            }
        }
    }

    private String path(TestIdentifier test) {
        return plan.getParent(test)
                        .filter(p -> p.getParentId().isPresent())
                        .map(p -> path(p) + " > ")
                        .orElse("")
                + test.getDisplayName();
    }

    private static String shown(Throwable e) {
        var text = new StringBuilder("  " + e.toString().replace("\n", "\n  "));
        int lines = 0;
        for (StackTraceElement frame : e.getStackTrace()) {
            boolean machinery = frame.getClassName().startsWith("org.junit.")
                    || frame.getClassName().startsWith("java.")
                    || frame.getClassName().startsWith("jdk.");
            if (!machinery && lines++ < STACK_LINES) text.append("\n    at ").append(frame);
        }
        if (e.getCause() != null && e.getCause() != e)
            text.append("\n  caused by ").append(shown(e.getCause()).strip());
        return text.toString();
    }
}
