package driver.yaml;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Processors;
import kit.TextFile;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.simulated.Simulator;
import kit.simulated.SkippedTime;
import kit.text.ExactNumbers;
import kit.text.Json;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/** The user's client or checker as a process. It gets many requests at once, and answers each by its id. */
final class ClientProgram implements AutoCloseable {
    private static final ObjectReader REPLIES =
            ExactNumbers.READER.with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final int MAX_LINE_CHARS = 64 << 20;
    private static final int SHOWN_CHARS = 200;
    private static final int SHOWN_LOG_BYTES = 1500;
    private static final Duration POLL = Duration.ofMillis(100);

    /** In request timeouts: when an unanswered request counts as a hang. */
    private static final int HANG = 3;

    private final ProgramRole role;
    private final Process process;
    private final Path log;
    private final Duration timeout;
    private final Consumer<String> onFailure;
    private final BlockingQueue<String> outgoing = new LinkedBlockingQueue<>();
    private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private final AtomicReference<String> ended = new AtomicReference<>();
    private final List<Thread> threads;
    private long lines;

    private record Pending(String request, long sentNanos, CompletableFuture<JsonNode> reply) {}

    /** Starts it. Its standard error goes to the log, and the first breach of the protocol to {@code onFailure}. */
    ClientProgram(ProcessBuilder command, Path log, Duration timeout, Consumer<String> onFailure) throws IOException {
        this(ProgramRole.CLIENT, command, log, timeout, onFailure);
    }

    ClientProgram(ProgramRole role, ProcessBuilder command, Path log, Duration timeout, Consumer<String> onFailure)
            throws IOException {
        this.role = role;
        this.log = log;
        this.timeout = timeout;
        this.onFailure = onFailure;
        Secrets.keepArguments(command.command());
        process = Lifeline.get().start(command.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())));
        threads = Stream.<Runnable>of(this::write, this::read, this::watch)
                .map(Thread.ofPlatform().daemon().name("client-program")::unstarted)
                .toList();
        threads.forEach(Thread::start);
    }

    /** Returns once the program answers. */
    void greet() throws IOException, InterruptedException {
        call(Json.MAPPER.createObjectNode().put("op", "hello").put("protocol", 1));
    }

    /** Returns the reply, whatever its outcome. */
    JsonNode call(ObjectNode fields) throws IOException, InterruptedException {
        long id = ids.incrementAndGet();
        String line = Json.line(Json.MAPPER
                .createObjectNode()
                .put("id", id)
                .<ObjectNode>setAll(fields)
                .put("timeout_ms", timeout.toMillis()));
        var request = new Pending(line, SkippedTime.nanoTime(), new CompletableFuture<>());
        pending.put(id, request);
        if (ended.get() != null) throw new IOException(ended.get());
        outgoing.add(line);
        try {
            return request.reply.get();
        } catch (ExecutionException e) {
            throw new IOException(ended.get(), e);
        }
    }

    /** On a thread of its own, since a program that does not read blocks the pipe. */
    private void write() {
        try (var input = process.outputWriter(StandardCharsets.UTF_8)) {
            while (true) {
                input.append(outgoing.take()).append('\n');
                if (outgoing.isEmpty()) input.flush();
            }
        } catch (IOException | InterruptedException e) {
            outgoing.clear(); // the reader or the watchdog reports why
        }
    }

    private void read() {
        try (Reader output = process.inputReader(StandardCharsets.UTF_8)) {
            readLines(output);
            fail(
                    (process.waitFor(1, TimeUnit.SECONDS)
                                    ? "exited with code " + process.exitValue()
                                    : "closed its standard output")
                            + oldest().map(it -> " before it answered " + brief(it.request))
                                    .orElse(""),
                    role.exitHint());
        } catch (IOException | InterruptedException e) {
            fail("cannot be read: " + e, "it may have been killed");
        }
    }

    private void readLines(Reader output) throws IOException {
        var line = new StringBuilder();
        char[] buffer = new char[8192];
        for (int count = output.read(buffer); count >= 0 && ended.get() == null; count = output.read(buffer)) {
            int from = 0;
            for (int i = 0; i < count; i++) {
                if (buffer[i] != '\n') continue;
                take(line.append(buffer, from, i - from).toString());
                line.setLength(0);
                from = i + 1;
            }
            if (line.append(buffer, from, count - from).length() > MAX_LINE_CHARS)
                fail("printed a line of more than 64 MiB", "each reply ends with a newline");
        }
    }

    private void take(String line) {
        lines++;
        if (line.isBlank()) return;
        JsonNode reply = Unchecked.orElse(
                Json.MAPPER.missingNode(), () -> REPLIES.readTree(StringUtils.stripStart(line, "\ufeff")));
        Pending request = pending.get(reply.path("id").asLong());
        if (!reply.isObject())
            reject(
                    line,
                    "standard output takes one JSON object per line; log to standard error, and print replies under a"
                            + " lock");
        else if (request == null)
            reject(line, "each request gets exactly one reply, with its id; log to standard error");
        else if (role.hasOutcomes()
                && !Set.of("ok", "fail", "unknown")
                        .contains(reply.path("outcome").asText())) reject(line, "outcome must be ok, fail or unknown");
        else {
            pending.remove(reply.path("id").asLong());
            request.reply.complete(reply);
        }
    }

    private void reject(String line, String hint) {
        fail("printed on line " + lines + ": " + brief(line), hint);
    }

    private void watch() {
        while (ended.get() == null) {
            Duration limit = Processors.stretched(timeout.multipliedBy(HANG));
            oldest().filter(it -> SkippedTime.nanoTime() - it.sentNanos > limit.toNanos())
                    .ifPresent(late -> fail(
                            "did not answer within " + limit.toSeconds() + " s: " + brief(late.request),
                            ids.get() == 1
                                    ? "end each reply with a newline and flush it; if the program is still compiling,"
                                            + " build it first"
                                    : role.hangHint()));
            LockSupport.parkNanos((Simulator.isInside() ? timeout : POLL).toNanos());
        }
    }

    private Optional<Pending> oldest() {
        return pending.values().stream().min(Comparator.comparingLong(Pending::sentNanos));
    }

    static String brief(String line) {
        return StringUtils.abbreviate(Secrets.mask(line.strip()), SHOWN_CHARS);
    }

    /** Gives the program up, and returns the reason. */
    String fail(String what, String hint) {
        String message = role.name() + " " + what + "\n  hint: " + hint + " (" + role.page() + ")"
                + TextFile.tail(log, SHOWN_LOG_BYTES).stream()
                        .map(line -> "\n  stderr: " + line)
                        .collect(Collectors.joining());
        if (ended.compareAndSet(null, message)) {
            onFailure.accept(message);
            releaseCallers();
        }
        return ended.get();
    }

    private void releaseCallers() {
        pending.values().forEach(request -> request.reply.completeExceptionally(new IOException()));
    }

    /** Waits for open requests first: if one hangs, the server must not be blamed for it. */
    @Override
    public void close() {
        while (!pending.isEmpty()
                && ended.get() == null
                && !Thread.currentThread().isInterrupted()) LockSupport.parkNanos(POLL.toNanos() / 10);
        ended.compareAndSet(null, role.name() + " was stopped");
        releaseCallers();
        List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
        threads.forEach(Thread::interrupt);
        all.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }
}
