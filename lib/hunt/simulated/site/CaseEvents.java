package hunt.simulated.site;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.Verdict;
import kit.text.Json;
import kit.text.Secrets;
import simulation.Outcome;
import simulation.kernel.ControlService;
import simulation.kernel.Ending;
import simulation.kernel.Kernel;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.ThreadReport;

/** Receives each {@link CaseEvent} and the output of the inner JVM, and passes them on with outer paths. */
final class CaseEvents extends OutputStream implements ControlService {
    private final Case.Host host;
    private final RunFiles files;
    private final boolean isShown;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private Optional<String> step = Optional.empty();
    private Optional<String> error = Optional.empty();
    private Optional<String> ending = Optional.empty();
    private Kernel kernel;

    CaseEvents(Case.Host host, RunFiles files, boolean isShown) {
        this.host = host;
        this.files = files;
        this.isShown = isShown;
    }

    void install(Kernel running) {
        kernel = running;
        kernel.serve(CaseEvent.SERVICE, this);
    }

    @Override
    public String answer(SimThread caller, String verb, String text) throws IOException {
        CaseEvent event = CaseEvent.valueOf(verb);
        switch (event) {
            case STEP_BEGINS -> step = Optional.of(text);
            case STEP_ENDED -> step = Optional.empty();
            case SECRET -> Secrets.keep(text);
            case ENDED -> ending = Optional.of(text);
            case BROKEN -> error = Optional.of(text);
            default -> {}
        }
        if (isShown) show(caller, event, text);
        return "";
    }

    private void show(SimThread caller, CaseEvent event, String text) throws IOException {
        switch (event) {
            case STEP_BEGINS -> host.stepBegins(host.header().name(), text);
            case STEP_ENDED -> {
                var ended = Json.MAPPER.readValue(text, CaseEvent.EndedStep.class);
                host.stepEnded(ended.step(), ended.evaluations());
            }
            case NOTE -> host.noted(files.translate(text));
            case ANNOUNCEMENT -> host.prepares(files.translate(text));
            case DEADLINE_PASSED -> showWaits(caller.process());
            case VIOLATION -> host.violated(files.translate(text));
            default -> {}
        }
    }

    /** The timers of the case's JVM hide a deadlock from the scheduler. */
    private void showWaits(SimProcess caseJvm) {
        List<SimProcess> others =
                kernel.processes().stream().filter(it -> !it.equals(caseJvm)).toList();
        if (!others.isEmpty()) host.prepares("at the case's deadline:" + ThreadReport.of(others));
    }

    /** Whether the case has come to a verdict, and its JVM to a regular end. */
    boolean hasEnded(Outcome outcome) {
        return ending.isPresent() && outcome.ending() == Ending.EXITED && outcome.exitCode() == 0;
    }

    boolean hasFailed() {
        return ending.filter(text -> text.startsWith(Verdict.FAIL + " ")).isPresent();
    }

    String inStep() {
        return step.map(title -> " in step '" + title + "'").orElse("");
    }

    /** Explains a simulation that has ended without a verdict. */
    String causeOf(Outcome outcome, RealTimeLimit limit) {
        return switch (outcome.ending()) {
            case EXITED -> error.orElse("the case's JVM exited with code " + outcome.exitCode() + inStep());
            case CANCELLED ->
                limit.describe() + " were over after "
                        + outcome.virtualTime().toSeconds()
                        + " virtual s" + inStep()
                        + "; --timeout allows more, and --stop-at TIME shows what each thread waits for";
            default -> outcome.reason();
        };
    }

    @Override
    public void write(int character) {
        line.write(character);
        if (character == '\n') printLine();
    }

    private void printLine() {
        if (isShown) System.out.print(files.translate(line.toString(StandardCharsets.UTF_8)));
        line.reset();
    }

    @Override
    public void close() {
        printLine();
    }
}
