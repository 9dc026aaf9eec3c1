package workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import history.linear.Outcome;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.text.Json;
import kit.text.MaskedFiles;
import kit.text.Secrets;

/** Writes a history with one line for each invocation and each completion, in the order of time. */
final class OpHistoryFile {
    private final List<Line> lines = new ArrayList<>();
    /** A process has one operation open at a time, and none after an unknown outcome. A client may have many. */
    private final Deque<Integer> freeProcesses = new ArrayDeque<>();

    private final Map<Integer, Integer> processByEvent = new HashMap<>();
    private int processes;

    private record Line(long nanos, boolean invokes, Event<? extends Op<?, ?>, ?> event) {}

    OpHistoryFile(List<Event<? extends Op<?, ?>, ?>> events) {
        events.forEach(event -> lines.add(new Line(event.callNanos(), true, event)));
        events.stream()
                .filter(event -> event.returnNanos() != Long.MAX_VALUE)
                .forEach(event -> lines.add(new Line(event.returnNanos(), false, event)));
        lines.sort(Comparator.comparingLong(Line::nanos));
    }

    void write(Path file) throws IOException {
        // unlike Files.newBufferedWriter, it does not throw on a lone surrogate
        try (var out = new OutputStreamWriter(MaskedFiles.open(file), StandardCharsets.UTF_8)) {
            for (Line line : lines) out.write(json(line) + "\n");
        }
    }

    private ObjectNode json(Line line) {
        Event<? extends Op<?, ?>, ?> event = line.event();
        ObjectNode json = Json.MAPPER
                .createObjectNode()
                .put("process", process(line))
                .put("type", line.invokes() ? "invoke" : type(event.outcome()))
                .put("f", event.op().operation());
        json.set("value", tree(line.invokes() ? event.op().arguments() : event.result()));
        if (!line.invokes() && !event.error().isEmpty()) json.put("error", Secrets.mask(event.error()));
        return json.put("time", line.nanos() - lines.getFirst().nanos())
                .put("client", event.client())
                .put("node", event.node());
    }

    private int process(Line line) {
        if (line.invokes())
            return processByEvent.computeIfAbsent(
                    line.event().index(), _ -> freeProcesses.isEmpty() ? processes++ : freeProcesses.pop());
        int process = processByEvent.remove(line.event().index());
        if (line.event().outcome() != Outcome.UNKNOWN) freeProcesses.push(process);
        return process;
    }

    private static String type(Outcome outcome) {
        return switch (outcome) {
            case OK -> "ok";
            case REJECTED -> "fail";
            case UNKNOWN -> "info";
        };
    }

    /** A value that Jackson cannot write must not cost a finding its history. */
    private static JsonNode tree(Object value) {
        try {
            return Json.MAPPER.valueToTree(value instanceof Optional<?> optional ? optional.orElse(null) : value);
        } catch (IllegalArgumentException e) {
            return Json.MAPPER.valueToTree(value.toString());
        }
    }
}
