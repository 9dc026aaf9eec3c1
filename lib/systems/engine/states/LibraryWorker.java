package systems.engine.states;

import crash.record.Recorder;
import crash.record.Recording;
import crash.state.CrashState;
import crash.state.Failure;
import crash.state.Plan;
import crash.state.Run;
import crash.state.Violation;
import crash.state.Worker;
import disk.Disk;
import disk.Image;
import hunt.states.StateCoverage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kit.SetupError;
import systems.engine.model.Clause;
import systems.engine.model.SerialHistory;
import systems.engine.states.HangDetector.Limit;
import systems.engine.states.Promises.Promise;

/** A host that records, and others that check. */
final class LibraryWorker implements Worker<Promises> {
    private final Library library;
    private final StateCoverage coverage;
    private final Recorder recorder = new Recorder();
    private final Host recording;
    private final Host checking;
    /** It lives for one check, so that a confirmation does not cost the warm process. */
    private final Host confirming;

    private boolean wantsFreshProcess;
    private Limit limitOfRecovery = Limit.CONFIRMING;

    LibraryWorker(Library library, int number) {
        this.library = library;
        coverage = library.setup.coverage();
        recording = new Host(library, "recording-" + number, Optional.of(recorder));
        checking = new Host(library, "checking-" + number, Optional.empty());
        confirming = new Host(library, "confirming-" + number, Optional.empty());
    }

    @Override
    public Run<Promises> record(Plan plan, Optional<CrashState<Promises>> origin) {
        Optional<Promises> earlier = origin.map(state -> state.run().promises());
        if (takeRefresh()) recording.close();
        Location location =
                earlier.map(Promises::location).filter(Location::isPinned).orElseGet(library.locations::next);
        Store store = earlier.map(Promises::store).orElseGet(() -> library.newStore(plan, location));
        synchronized (location) {
            try {
                return recordAt(location, store, plan, origin);
            } finally {
                recorder.discard();
                location.clear();
            }
        }
    }

    private Run<Promises> recordAt(Location location, Store store, Plan plan, Optional<CrashState<Promises>> origin) {
        List<String> earlierPids = recording.pids();
        if (library.readsBootId())
            recording.startsAfter(origin.map(CrashState::reboots).orElse(0));
        Session session = recording.newSession(store, location, origin.isEmpty() ? Limit.FULL : limitOfRecovery);
        Disk disk = origin.map(CrashState::disk).orElseGet(() -> Disk.of(store.initialImage, library.setup.rules()));
        SerialHistory before =
                origin.map(state -> Promises.of(state).history()).orElseGet(() -> SerialHistory.empty(library.claims));
        recording.load(disk.visible(), location);
        recorder.begin(location.folder, disk, firstActivity(origin));
        var workload = new RecordedWorkload(session, recorder, coverage, before);
        List<Violation> violations = new ArrayList<>(
                session.violationsOf(() -> workload.run(() -> library.operations(plan, store, session.tasks()))));
        // a run with a violation gets no crash states, which a known signal must not cause
        if (violations.isEmpty())
            recording.takeSignals().stream()
                    .filter(signal -> !library.isAlwaysKnown(signal))
                    .forEach(violations::add);
        Recording recorded = recorder.end();
        requireOneFolder(location);
        location.inspect(recorded);
        if (!violations.isEmpty()) {
            boolean mayBeLocked = origin.isPresent()
                    && !workload.hasOpened()
                    && !PidFiles.in(disk.visible(), earlierPids).isEmpty();
            recording.close();
            if (mayBeLocked) return record(plan, origin);
        }
        if (origin.isEmpty() && !workload.hasOpened()) {
            if (library.locations.leaveMemory(location)) return record(plan, origin);
            throw new SetupError(library.driver.own().name() + " cannot create a store: "
                    + violations.getFirst().counterexample());
        }
        var promises = new Promises(store, location, workload.promises);
        location.clear();
        if (origin.isEmpty() && violations.isEmpty()) pinUnlessMovable(promises, recorded);
        coverage.settingsUsed(store.choices);
        Map<String, String> settings = store.choices.chosen();
        settings.putAll(plan.settings());
        return new Run<>(new Plan(settings, workload.operations), origin, recorded, promises, violations);
    }

    /** A crash state would lack such a file or get its latest content, and no live crash would affect it. */
    private void requireOneFolder(Location location) {
        for (String file : recorder.syncedOutside())
            if (location.isBeside(file))
                throw new SetupError(library.driver.own().name() + " syncs " + file
                        + ", which is outside the folder that open gets ({data}). Crashes act only on that"
                        + " folder, so put the store into a subfolder of it");
    }

    /** The opening after an interrupted creation is still a creation. */
    private static String firstActivity(Optional<CrashState<Promises>> origin) {
        boolean exists = origin.map(state -> state.run().recording().activityAt(state.position()))
                .filter(activity -> !activity.equals(RecordedWorkload.CREATE))
                .isPresent();
        return exists ? RecordedWorkload.RECOVER : RecordedWorkload.CREATE;
    }

    /** A path may be stored in a form that no search finds, so the closed store has to open elsewhere. */
    private void pinUnlessMovable(Promises run, Recording recorded) {
        if (run.location().isPinned()) return;
        Image closed = recorded.diskAt(recorded.lastPosition()).visible();
        var check = new ImageCheck(
                checking, run.store(), List.of(run.byPosition().lastEntry().getValue()), Depth.READ);
        if (library.readsBootId()) checking.startsAfter(0);
        if (!check.run(closed, library.locations.next(), Limit.FULL).hasOnlySignals())
            run.location().pin();
    }

    @Override
    public List<Failure<Promises>> check(List<CrashState<Promises>> states, Depth depth) {
        boolean fresh = takeRefresh() || library.coldStarts.areRequired();
        ImageCheck check = fresh ? confirm(states, depth) : checkWarm(states, depth);
        coverage.checked(
                states,
                check.tested.stream().filter(library::claims).map(Clause::check).toList());
        return check.violations.entrySet().stream()
                .map(found -> new Failure<>(states.get(found.getValue()), found.getKey()))
                .toList();
    }

    private ImageCheck confirm(List<CrashState<Promises>> states, Depth depth) {
        if (!PidFiles.in(states.getFirst().image(), recording.pids()).isEmpty()) recording.close();
        ImageCheck check = checkIn(confirming, states, depth);
        if (check.passed()) checking.close(); // earlier stores may have damaged it
        return check;
    }

    private ImageCheck checkWarm(List<CrashState<Promises>> states, Depth depth) {
        ImageCheck check = checkIn(checking, states, depth);
        Set<String> pidFiles = PidFiles.in(states.getFirst().image(), recording.pids());
        if (check.passed()) library.pidFiles.wereIgnored(pidFiles);
        else if (library.pidFiles.mayLock(pidFiles)) {
            recording.close();
            check = checkIn(checking, states, depth);
        }
        if (!check.passed() || !library.coldStarts.repeatsPass()) return check;
        ImageCheck cold = checkIn(confirming, states, depth);
        if (!cold.passed()) library.coldStarts.require();
        return cold;
    }

    private ImageCheck checkIn(Host host, List<CrashState<Promises>> states, Depth depth) {
        Promises run = states.getFirst().run().promises();
        Location location = host == confirming || run.location().isPinned() ? run.location() : library.locations.next();
        List<Promise> promises = states.stream().map(Promises::of).toList();
        if (library.readsBootId()) host.startsAfter(states.getFirst().reboots());
        try (confirming) {
            return new ImageCheck(host, run.store(), promises, depth)
                    .run(states.getFirst().image(), location, Limit.SHORT);
        }
    }

    @Override
    public void refresh() {
        wantsFreshProcess = true;
    }

    /** A JVM has to be started for it, and its thread dumps must not look like a loop. */
    @Override
    public void recordCallers() {
        recorder.callers(true);
        recording.close();
        limitOfRecovery = Limit.FULL;
    }

    private boolean takeRefresh() {
        boolean wanted = wantsFreshProcess;
        wantsFreshProcess = false;
        return wanted;
    }

    @Override
    public void close() {
        try (recorder;
                recording) {
            checking.close();
        }
    }
}
