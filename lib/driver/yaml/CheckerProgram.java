package driver.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import kit.Case;
import kit.SetupError;
import kit.Unchecked;

/** The user's model or invariant as a process. Any failure of it ends the case as ERROR. */
public final class CheckerProgram implements AutoCloseable {
    private final ClientProgram program;

    CheckerProgram(Case c, String name, ProcessBuilder command, Path log) {
        Duration timeout = c.options().requestTimeout(Duration.ofMillis(YamlServer.TIMEOUT_MS));
        program = Unchecked.orThrow(
                () -> new ClientProgram(ProgramRole.checker(name), command, log, timeout, c::abort),
                e -> new SetupError(name + " cannot be started: " + e.getMessage()));
    }

    /** Returns this field of the reply, which must have the described form. */
    public JsonNode ask(ObjectNode request, String field, String form, Predicate<JsonNode> fits) {
        JsonNode reply = Unchecked.get(() -> program.call(request));
        if (reply.has(field) && fits.test(reply.get(field))) return reply.get(field);
        throw reject(request, reply, "the field " + field + " must be " + form);
    }

    /** Gives the program up for this answer. Returns what to throw. */
    public SetupError reject(JsonNode request, JsonNode answer, String hint) {
        return new SetupError(program.fail(
                "answered " + ClientProgram.brief(request.toString()) + " with "
                        + ClientProgram.brief(answer.toString()),
                hint));
    }

    @Override
    public void close() {
        program.close();
    }
}
