package runner;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kit.Leftovers;
import kit.cleanup.Lifeline;

/**
 * A folder for the checkouts of one test after the other, and a JVM that stays there and runs run_all for them: of the 1.7 s that a run of one quick case
 * computes, 1.2 s are the start of its JVM, the first look at its options and the first words of its compiler. Used by one test at a time.
 */
final class Premises {
    /** Premises whose JVMs are started alike. */
    static final class Pool {
        /** The last one that was left comes first: its JVM is the one that has run before. */
        private final Deque<Premises> free = new ConcurrentLinkedDeque<>();

        private final String folderPrefix;

        Pool(String folderPrefix) {
            this.folderPrefix = folderPrefix;
        }

        Premises take() throws IOException {
            Premises used = free.poll();
            return used == null ? new Premises(this) : used;
        }
    }

    final Path root;
    private final Pool pool;
    private Process jvm;
    private PrintWriter orders;
    private BufferedReader answers;

    private Premises(Pool pool) throws IOException {
        this.pool = pool;
        root = Lifeline.get().newFolder(pool.folderPrefix).toRealPath();
        Runtime.getRuntime().addShutdownHook(new Thread(this::endJvm));
    }

    /** Leaves them empty to the next test. */
    void leave() {
        try (var all = Files.list(root)) {
            all.forEach(Leftovers::deleteTree);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        pool.free.push(this);
    }

    /** Returns the exit code. @param start of the JVM, if there is none */
    int run(ProcessBuilder start, int limitSeconds, String... arguments)
            throws IOException, InterruptedException, TimeoutException {
        if (jvm == null) {
            jvm = start.start();
            orders = new PrintWriter(jvm.getOutputStream(), true, StandardCharsets.UTF_8);
            answers = jvm.inputReader(StandardCharsets.UTF_8);
        }
        orders.println(new ObjectMapper().writeValueAsString(arguments));
        try {
            return CompletableFuture.supplyAsync(
                            this::exitCode, Thread.ofPlatform().daemon()::start)
                    .get(limitSeconds, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e);
        } catch (TimeoutException e) {
            endJvm();
            throw e;
        }
    }

    private int exitCode() {
        try {
            for (String line = answers.readLine(); line != null; line = answers.readLine())
                if (line.startsWith(RunAllAgain.ENDED))
                    return Integer.parseInt(line.substring(RunAllAgain.ENDED.length()));
        } catch (IOException e) {
            // the same as its end
        }
        int exitCode = jvm.onExit().join().exitValue();
        jvm = null;
        return exitCode;
    }

    /** For a test that looks for processes which were started here. */
    void endJvm() {
        if (jvm != null) jvm.destroyForcibly().onExit().join();
        jvm = null;
    }
}
