package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kit.cleanup.Lifeline;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM that holds processes, a folder and something in a server is killed with -9: its reaper removes them within five seconds. */
class ReaperTest {
    @TempDir Path temp;
    private Process holder;

    /** Stands for what clears a server. */
    public static final class Clearing implements Removal {
        @Override public void remove(String what) throws Exception { Files.writeString(Path.of(what), "removed"); }
    }

    /** The JVM that gets killed. */
    static final class Holder {
        private Holder() {}

        public static void main(String[] args) throws Exception {
            Path folder = Files.createDirectories(Path.of(args[0]).resolve("casebook-held"));
            Files.writeString(folder.resolve("data"), "x");
            Lifeline.get().folder(folder);
            Lifeline.get().made(Clearing.class, Path.of(args[0]).resolve("in a server").toString());
            Lifeline.get().made(Clearing.class, Path.of(args[0]).resolve("gone before").toString());
            Lifeline.get().removed(Clearing.class, Path.of(args[0]).resolve("gone before").toString());
            Process known = Lifeline.get().start(new ProcessBuilder("env", "-i", "sleep", "120")); // no tag, as Redis
            Process unregistered = sleeper();
            System.out.println(known.pid() + " " + unregistered.pid());
            Thread.sleep(60_000);
        }

        private static Process sleeper() throws Exception {
            var builder = new ProcessBuilder("sleep", "120");
            builder.environment().put(Lifeline.TAG_VARIABLE, Lifeline.get().tag());
            return builder.start();
        }
    }

    @AfterEach void end() { if (holder != null) holder.destroyForcibly(); }

    @Test void processesAndFolderGo() throws Exception {
        holder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
            Holder.class.getName(), temp.toString()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String pids = holder.inputReader().readLine();
        List<ProcessHandle> held = List.of(pids.split(" ")).stream().map(p -> ProcessHandle.of(Long.parseLong(p)).orElseThrow()).toList();
        held.forEach(p -> assertThat(p.isAlive(), is(true)));
        holder.destroyForcibly().waitFor();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        while (System.nanoTime() < deadline && (held.stream().anyMatch(ProcessHandle::isAlive) || Files.exists(temp.resolve("casebook-held")) || !Files.exists(temp.resolve("in a server")))) Thread.sleep(20);
        held.forEach(p -> assertThat("process " + p.pid(), p.isAlive(), is(false)));
        assertThat(Files.exists(temp.resolve("casebook-held")), is(false));
        assertThat(Files.exists(temp.resolve("in a server")), is(true));
        assertThat(Files.exists(temp.resolve("gone before")), is(false));
    }
}
