package probe;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import trace.TraceListener;
import trace.TracedProcess;

/** The native back end of a simulated case, which cannot trace. It controls a {@link HostedProbe}. */
final class SimulatedProbe implements NativeBackend {
    /** A survey of all functions would cost more than several faults. */
    private static final int MAX_WATCHED = 128;

    private final SimulatedCatalog catalog;
    private final Consumer<String> calls;
    private final Consumer<String> obstacles;
    final String number;
    private Optional<Breakpoint> breakpoint = Optional.empty();

    SimulatedProbe(SimulatedCatalog catalog, Consumer<String> calls, Consumer<String> obstacles) {
        this.catalog = catalog;
        this.calls = calls;
        this.obstacles = obstacles;
        number = ProbeService.ask("open", catalog.number());
    }

    @Override
    public Process start(ProcessBuilder builder, List<TraceListener> others) throws IOException {
        builder.environment().put(ProbeService.VARIABLE, number);
        return TracedProcess.start(builder, others);
    }

    @Override
    public Set<FunctionTable> tables() {
        return ProbeService.ask("tables", number).lines().map(catalog::table).collect(Collectors.toSet());
    }

    @Override
    public void watch(List<String> functions) {
        ProbeService.ask("watch", number, functions.stream().limit(MAX_WATCHED).collect(Collectors.joining("\n")));
    }

    @Override
    public void arm(Breakpoint current, String function) {
        if (breakpoint.isEmpty()) ProbeService.ask("break", number, String.valueOf(current.call));
        breakpoint = Optional.of(current);
        ProbeService.ask("arm", number, function);
    }

    @Override
    public void poll() {
        if (breakpoint.filter(Breakpoint::isReleased).isPresent()) {
            breakpoint = Optional.empty();
            ProbeService.ask("release", number);
        }
        ProbeService.ask("events", number).lines().forEach(this::take);
    }

    private void take(String event) {
        String[] words = event.split(" ", 2);
        switch (HostedProbe.Event.valueOf(words[0])) {
            case CALL -> calls.accept(words[1]);
            case HIT -> breakpoint.ifPresent(it -> it.hitAt(words[1]));
            case OBSTACLE -> obstacles.accept(words[1]);
        }
    }

    @Override
    public void close() {
        poll();
        ProbeService.ask("close", number);
    }
}
