package systems.engine.states;

import cluster.Node;
import com.google.common.collect.Comparators;
import crash.record.DirectStats;
import crash.record.RecordedStamps;
import crash.record.Recorder;
import crash.state.Violation;
import deploy.Deployment;
import disk.Image;
import hunt.signals.ServerSignals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kit.Counterexample;
import kit.Leftovers;
import kit.SetupError;
import kit.Unchecked;
import kit.os.CpuTime;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;
import systems.engine.Connection;
import systems.engine.EngineDriver;
import systems.engine.EngineProcess;
import systems.engine.ReplyWait;
import trace.FileStatus;
import trace.NativeFiles;
import trace.TraceListener;

/** A warm process that opens one store after another. It starts when it is needed. */
final class Host implements AutoCloseable {
    /** A failed opening may leak files and threads. */
    private static final int MAX_FAILURES = 200;
    /** Some libraries leak a little memory with each store. */
    private static final int MAX_STORES = 5000;

    private static final int MAX_STARTS = 3;
    private static final Pattern PORT_TAKEN = Pattern.compile("(?i)address (already )?in use|AddrInUse");

    final Library library;
    private final String name;
    private final Optional<Recorder> recorder;
    private final RecordedStamps stamps = new RecordedStamps();
    private Deployment deployment;
    private Node node;
    private EngineProcess process;
    private Store.Launch launch;
    private HangDetector.Limit limit;
    private List<String> pids;
    private int stores;
    private int failures;
    private int reboots;
    private ServerSignals signals;

    Host(Library library, String name, Optional<Recorder> recorder) {
        this.library = library;
        this.name = name;
        this.recorder = recorder;
        recorder.ifPresent(it -> it.stamps(stamps));
    }

    /** Writes the image for the next opening. */
    void load(Image image, Location location) {
        location.fill(image);
        stamps.show(image, location.folder);
    }

    /** Further sessions see the boot id that follows so many power losses. */
    void startsAfter(int powerLosses) {
        if (powerLosses == reboots) return;
        close();
        reboots = powerLosses;
    }

    /** The panics, sanitizer reports and failed assertions since the last call. */
    List<Violation> takeSignals() {
        if (!isRunning()) return List.of();
        List<Violation> found = new ArrayList<>();
        for (Counterexample report : signals.newReports(Session.NODE, node.log()))
            found.add(new Violation(ServerSignals.REPORTS_NO_BUG, report));
        for (Path file : library.assertions.filesOf(node.id()))
            for (Counterexample failed : signals.newFailedAssertions(Session.NODE, file, (_, _) -> {}))
                found.add(new Violation(ServerSignals.ASSERTIONS_HOLD, failed));
        return found;
    }

    /** Makes the process ready for a store. A start may write the driver's files into the folder. */
    Session newSession(Store store, Location location, HangDetector.Limit wanted) {
        if (isRunning() && !(store.launch.equals(launch) && stores < MAX_STORES && node.isAlive())) close();
        if (!isRunning()) startOnFreePort(store, location.folder);
        limit = stores++ == 0 ? Comparators.max(wanted, HangDetector.Limit.CONFIRMING) : wanted;
        clearLog();
        return new Session(
                library, this, process, store, new StorePlace(deployment.context(1), location.folder, store));
    }

    boolean isRunning() {
        return deployment != null;
    }

    /** The ids of its processes, while it runs. */
    List<String> pids() {
        return isRunning() ? pids : List.of();
    }

    ReplyWait await(String operation) {
        return library.hangs.await(operation, limit, () -> CpuTime.of(processes()));
    }

    /** Another process can take the port between its release and the host's start. Each start has a new one. */
    private void startOnFreePort(Store store, Path folder) {
        for (int attempt = 1; ; attempt++) {
            try {
                start(store, folder);
                return;
            } catch (SetupError e) {
                if (attempt == MAX_STARTS || !PORT_TAKEN.matcher(e.getMessage()).find()) throw e;
                close();
            }
        }
    }

    private void start(Store store, Path folder) {
        EngineDriver driver = library.driver;
        Unchecked.run(() -> Files.createDirectories(folder));
        synchronized (library) {
            Deployment own = Deployment.local(driver.c());
            node = driver.addNode(own, name, place -> new StorePlace(place, folder, store))
                    .process(1);
            deployment = own;
        }
        process = new EngineProcess(node, deployment.context(1), Map.of(), driver.timeout(), this::await);
        launch = store.launch;
        stores = 0;
        failures = 0;
        stamps.forgetRetired();
        signals = new ServerSignals();
        node.startsAfter(reboots);
        node.traceBy(this::newListeners);
        clearLog();
        node.start();
        process.awaitConnection();
        pids = processes().stream().map(it -> String.valueOf(it.pid())).toList();
    }

    private List<TraceListener> newListeners() {
        if (recorder.isEmpty()) return List.of(new DirectStats(stamps));
        return List.of(recorder.get().newListener(), library.bootIdWatch, stamps);
    }

    private List<ProcessHandle> processes() {
        return ProcessHandle.of(node.incarnation())
                .map(ProcessTable::withDescendants)
                .orElse(List.of());
    }

    /** The log has only the lines about the present store. */
    private void clearLog() {
        if (node.log().toFile().length() == 0) return;
        Unchecked.run(() -> Files.writeString(node.log(), ""));
        signals.forget(node.log());
    }

    /** Describes the exit that has broken the connection. */
    Counterexample awaitExit(IOException cause) {
        process.awaitExit(cause);
        try {
            node.requireAlive();
        } catch (SetupError exit) {
            return exit.symptom().shownBy("the process exited with code " + node.exitCode() + "\n" + node.logTail());
        }
        throw new SetupError(name + " was stopped", cause);
    }

    /** Releases a store that has failed, as far as the library does. */
    void abandonStore() {
        try {
            process.attempt(1, Connection::closeStore);
        } catch (Connection.RequestFailed e) {
            if (++failures >= MAX_FAILURES) close();
        } catch (IOException | HangDetector.Hang e) {
            close();
        }
        pids().forEach(this::retireOpenFiles);
    }

    private void retireOpenFiles(String pid) {
        Path descriptors = OperatingSystem.here().folder(Long.parseLong(pid)).resolve("fd");
        for (Path link : Leftovers.entries(descriptors))
            NativeFiles.status(link.toString()).filter(FileStatus::isRegular).ifPresent(stamps::retire);
    }

    @Override
    public void close() {
        if (!isRunning()) return;
        if (node.isAlive()) processes().forEach(library.setup.coverage()::addCpuTimeOf);
        process.close();
        node.discard();
        library.assertions.deleteFilesOf(node.id());
        synchronized (library) {
            deployment.close();
        }
        deployment = null;
    }
}
