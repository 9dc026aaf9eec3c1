package runner;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kit.Leftovers;

/**
 * Where {@code ./jbang} asks a {@link WarmJvm} to run a script: a folder of this user alone, with named pipes for the
 * request, for standard output and for standard error. While the JVM waits, the folder is called {@code open}; the
 * command that renames it has the JVM for itself.
 */
final class DaemonChannel {
    private final Path open;
    private Path folder;
    /** They keep the pipes from ending while no command is there. */
    private List<RandomAccessFile> ends;

    private InputStream asked;
    private InputStream command;

    /** @param terminal its file; empty where standard output is none */
    record Request(
            String surroundings,
            String terminal,
            Path script,
            List<String> arguments,
            Map<String, String> environment) {}

    DaemonChannel(Path folder) throws IOException {
        this.folder = folder;
        open = folder.resolveSibling("open");
        hold();
    }

    private void hold() throws IOException {
        ends = new ArrayList<>();
        for (String pipe : List.of("in", "out", "err"))
            ends.add(new RandomAccessFile(folder.resolve(pipe).toFile(), "rw"));
        asked = new BufferedInputStream(new FileInputStream(ends.getFirst().getFD()));
    }

    /** Waits for a request. From then on, what is printed goes to the command that asked. */
    Request next() throws IOException {
        folder = Path.of(word()); // by its new name
        var request = new Request(word(), word(), Path.of(word()), words(Integer.parseInt(word())), environment());
        command = new FileInputStream(folder.resolve("in").toFile());
        System.setOut(output("out"));
        System.setErr(output("err"));
        for (RandomAccessFile end : ends) end.close();
        return request;
    }

    private PrintStream output(String pipe) throws IOException {
        return new PrintStream(new FileOutputStream(folder.resolve(pipe).toFile()), true, StandardCharsets.UTF_8);
    }

    private String word() throws IOException {
        var word = new ByteArrayOutputStream();
        for (int b = asked.read(); b > 0; b = asked.read()) word.write(b);
        return word.toString(StandardCharsets.UTF_8);
    }

    private List<String> words(int count) throws IOException {
        List<String> words = new ArrayList<>();
        while (words.size() < count) words.add(word());
        return words;
    }

    private Map<String, String> environment() throws IOException {
        Map<String, String> all = new HashMap<>();
        for (String entry = word(); !entry.isEmpty(); entry = word()) {
            int sign = entry.indexOf('=');
            all.put(entry.substring(0, sign), entry.substring(sign + 1));
        }
        return all;
    }

    /** Returns when the command is gone, by its own end or killed. */
    void awaitEndOfCommand() {
        try (InputStream in = command) {
            while (in.read() >= 0)
                ;
        } catch (IOException e) {
            // the same as its end
        }
    }

    /** Tells the command how it ended, or that another JVM must run it. */
    void answer(String text) throws IOException {
        Files.writeString(folder.resolve("answer"), text);
        System.out.close();
        System.err.close();
    }

    /** Waits for the next command from now on, unless another JVM does. */
    boolean reopen() throws IOException {
        Files.delete(folder.resolve("answer"));
        hold();
        if (!folder.toFile().renameTo(open.toFile())) return false;
        folder = open;
        return true;
    }

    /** Whether no command has it now, and none will. */
    boolean close() {
        Path closed = open.resolveSibling("closed-" + ProcessHandle.current().pid());
        if (!Files.exists(open.getParent())) return true;
        if (!open.toFile().renameTo(closed.toFile())) return false;
        Leftovers.deleteTree(closed);
        return true;
    }

    void remove() {
        Leftovers.deleteTree(folder);
    }
}
