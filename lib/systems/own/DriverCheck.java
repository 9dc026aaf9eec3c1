package systems.own;

import cluster.Node;
import cluster.Wait;
import cluster.Wait.Seen;
import compile.FileGuard;
import deploy.Deployment;
import deploy.remote.RemoteSite;
import driver.Told;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import kit.Case;
import kit.Digests;
import kit.FileVersion;
import kit.NetworkChoice;
import kit.Patience;
import kit.SetupError;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import kit.os.Namespaces;
import kit.simulated.SimulatedOnce;
import kit.simulated.Simulator;
import kit.text.Json;
import kit.text.MaskedFiles;
import kit.verdict.RequestOutcome;
import links.Impairment;
import links.Links;
import systems.kv.Bounds;

/**
 * Whether a driver does what cases rely on: found out once after each change of it or of its program, before the first case, in a sentence each. A case
 * on a driver that is wrong would blame the server. Nodes of a {@code RemoteSite} are asked once a run.
 */
final class DriverCheck {
    private static final Duration TURN = Duration.ofMinutes(5);
    private static final int MIN_READS = 5;
    private static final Duration BETWEEN = Duration.ofMillis(100);
    private final Case c;
    private final OwnServer<?> own;
    private final Duration bound;
    private final Duration request;
    private final boolean standing;
    private final boolean singleLeader;
    private final int size;
    private final boolean triesProxies;
    private boolean answered;
    private boolean formed;
    private boolean replicated;

    /** Prepares a cluster for a trial. */
    @FunctionalInterface
    interface Trials {
        Trial of(Deployment deployment, List<Integer> ids, boolean links);
    }

    private DriverCheck(Case c, OwnServer<?> own) {
        this.c = c;
        this.own = own;
        standing = !c.options().at().isEmpty() || c.options().on().isPresent();
        bound = new Bounds(c.options().timeScale()).health();
        request = own.request(c);
        var topology = Topology.of(c, own.server());
        singleLeader = topology.hasSingleLeader();
        // the check of a cluster needs a majority without one node
        size = topology.isOneNode() ? 1 : Math.max(3, topology.nodes());
        triesProxies = size > 1
                && !standing
                && !own.server().peerPorts().isEmpty()
                && c.options().network() != NetworkChoice.PRIVATE;
    }

    /** Returns why proxies cannot cut its nodes apart. @throws SetupError that says what the driver does not do */
    static Optional<String> once(Case c, OwnServer<?> own, boolean caseCuts, Trials trials) {
        if (caseCuts) RemoteSite.of(c).ifPresent(RemoteSite::requireCuts);
        var check = new DriverCheck(c, own);
        Path ofRun = c.workspace().caseFolder().resolveSibling("driver-check.json");
        Path good = check.standing
                ? ofRun
                : c.repository()
                        .cache()
                        .resolve("drivers")
                        .resolve("checked-" + check.key() + (check.triesProxies ? "" : "-direct") + ".json");
        Supplier<String> cached = () -> Unchecked.get("cannot cache the result of the driver check", () -> {
            if (!Files.exists(good)) check.inTurn(trials, good, ofRun.resolveSibling("driver-check.txt"));
            return Json.MAPPER.readTree(good.toFile()).path("aroundLinks").asText();
        });
        String aroundLinks = Simulator.isInside() ? SimulatedOnce.get(good.toString(), cached) : cached.get();
        if (!aroundLinks.isEmpty() && !Namespaces.isInside()) c.note("proxies cannot cut its links: " + aroundLinks);
        return Optional.of(aroundLinks).filter(reason -> !reason.isEmpty());
    }

    /**
     * Checks the driver with a simulated host per node. Returns false if the nodes form no working cluster there,
     * as when they are tied to loopback.
     *
     * @throws SetupError if they do, and the driver fails later; or if it also fails without such hosts
     */
    static boolean passesOnOwnHosts(Case c, OwnServer<?> own, Trials trials) {
        var check = new DriverCheck(c, own);
        return Boolean.parseBoolean(
                SimulatedOnce.get("own-hosts-" + check.key(), () -> String.valueOf(check.tryOwnHosts(trials))));
    }

    private boolean tryOwnHosts(Trials trials) {
        c.note("checking the driver " + own.name() + " with a host for each node (once after each change)");
        Trials onOwnHosts =
                (deployment, ids, links) -> trials.of(deployment.preferPrivateNetwork(() -> true), ids, links);
        Optional<String> wrong = failureOf(() -> judge(onOwnHosts, false));
        if (wrong.isEmpty()) return true;
        if (replicated) throw new SetupError(wrong.get());
        // The answer is cached, so a transient cause, such as a missing program, must not count against the hosts.
        var shared = new DriverCheck(c, own);
        Optional<String> wrongAnyway = shared.failureOf(() -> shared.judge(trials));
        if (wrongAnyway.isPresent()) throw new SetupError(wrongAnyway.get());
        return false;
    }

    private String key() {
        return own.fingerprint() + "-" + program(c) + "-" + size;
    }

    /** Cases that begin together on one driver wait for the check of the first one; those on other drivers do not. */
    private void inTurn(Trials trials, Path good, Path bad) throws IOException {
        Path lock = Files.createDirectories(good.getParent()).resolve(good.getFileName() + ".lock");
        try (var _ = FileGuard.hold(lock, TURN, "checks the driver " + own.name())) {
            if (Files.exists(bad)) throw new SetupError(TextFile.of(bad));
            if (!Files.exists(good)) run(trials, good, bad);
        }
    }

    /** Changes with the program that the driver starts. */
    private static String program(Case c) {
        return c.options()
                .binaryGiven()
                .map(file -> Digests.sha256((file.toAbsolutePath() + " "
                                        + file.toFile().length() + " " + FileVersion.of(file.toFile()))
                                .getBytes(StandardCharsets.UTF_8))
                        .substring(0, 8))
                .orElse("own");
    }

    private void run(Trials trials, Path good, Path bad) throws IOException {
        c.note("checking the driver " + own.name() + (standing ? " on its nodes" : " (once after each change)"));
        var around = new AtomicReference<>("");
        Optional<String> wrong = failureOf(() -> around.set(judge(trials)));
        if (wrong.isPresent()) {
            MaskedFiles.write(bad, wrong.get());
            throw new SetupError(wrong.get());
        }
        Json.MAPPER.writeValue(good.toFile(), Map.of("aroundLinks", around.get()));
    }

    private Optional<String> failureOf(Runnable trial) {
        var wrong = new AtomicReference<String>();
        c.settingUp(() -> c.rehearse(() -> {
            try {
                trial.run();
            } catch (UsageError e) {
                wrong.set(e.getMessage());
            } catch (Wrong | SetupError | UnsupportedOperationException e) {
                wrong.set("the driver " + own.name() + " is not ready for cases: " + e.getMessage() + slower(e)
                        + oneNodeHint());
            }
        }));
        return Optional.ofNullable(wrong.get());
    }

    /** A server that has no peers fails the check of a cluster with little sign of the cause. */
    private String oneNodeHint() {
        return answered && !replicated && size > 1 && !standing
                ? ". If the server runs as one node, let clusterSize() return 1, or write nodes: 1 in YAML"
                : "";
    }

    /** Where time ran out, how there is more of it. */
    private String slower(RuntimeException error) {
        return RequestOutcome.of(error) == RequestOutcome.TIMED_OUT
                ? ". For a slower server or machine, --time-scale "
                        + Math.max(2, Math.round(2 * c.options().timeScale())) + " extends all timeouts"
                : "";
    }

    /** What the driver does not do. */
    static final class Wrong extends RuntimeException {
        Wrong(String what) {
            super(what);
        }

        Wrong(String what, Throwable cause) {
            super(what, cause);
        }
    }

    static void must(String what, Trial.Response got, String wanted) {
        if (!got.is(wanted))
            throw new Wrong(
                    what + " returned '" + got.text() + "', not '" + wanted + "'",
                    got.failure().orElse(null));
    }

    /** Behind proxies each node has other addresses for its peers, and many servers need the same list on all nodes. */
    private String judge(Trials trials) {
        try {
            return judge(trials, triesProxies);
        } catch (Wrong | SetupError e) {
            if (!triesProxies || formed || !own.server().fixedPorts().isEmpty()) throw e;
            c.announce("its nodes form no cluster behind proxies; checking the driver without them");
            judge(trials, false);
            return "its nodes form no cluster behind proxies";
        }
    }

    private String judge(Trials trials, boolean linked) {
        List<Integer> ids =
                OwnServer.nodes(c, IntStream.rangeClosed(1, size).boxed().toList());
        Trial trial = trials.of(RemoteSite.deployment(c), ids, linked);
        OwnNodes nodes = trial.driver();
        ids.forEach(id -> nodes.process(id).start());
        try {
            ids.forEach(id -> serves(nodes, id));
            answered = true;
            int leader = leader(nodes, ids);
            formed = true;
            if (size == 1) awaitFirstWrite(trial, leader);
            values(trial, ids, leader);
            grows(trial, leader);
            if (standing) return c.options().on().isPresent() ? "" : "its nodes are already running";
            leader = trial.leader(leader);
            if (size == 1) {
                dies(nodes, leader);
                return "";
            }
            int follower = leader == 1 ? 2 : 1;
            if (!singleLeader) { // any node may hold the key, so none can be taken away while it is asked for
                dies(nodes, follower);
                return linked ? "" : "the driver names no peer ports";
            }
            waitsForNobody(trial, leader, follower);
            dies(nodes, follower);
            return linked ? aroundLinks(trial, ids, leader, follower) : "the driver names no peer ports";
        } finally {
            ids.forEach(id -> nodes.process(id).discard());
        }
    }

    private void serves(OwnNodes nodes, int id) {
        nodes.awaitAnswer(id, standing && c.options().on().isEmpty() ? request : bound);
    }

    private int leader(OwnNodes nodes, List<Integer> ids) {
        return Wait.until("tell() names the same leader for all nodes", bound, () -> {}, () -> {
            if (!nodes.notFormed().isEmpty()) return Seen.notYet("no cluster" + nodes.notFormed());
            List<Told> told = new ArrayList<>();
            for (int id : ids) told.add(nodes.tell(id));
            if (!singleLeader) return Seen.done(ids.getFirst());
            List<Integer> named =
                    told.stream().map(t -> t.leader().orElse(0)).distinct().toList();
            return named.size() == 1 && ids.contains(named.getFirst())
                    ? Seen.done(named.getFirst())
                    : Seen.notYet("" + told);
        });
    }

    /** A single node that names no leader may still be electing itself. */
    private void awaitFirstWrite(Trial trial, int id) {
        Trial.Response said =
                Patience.lastWhile(it -> !it.is(Trial.DONE), bound, () -> trial.write(id, "first", request));
        must(trial.writes() + " at node " + id, said, Trial.DONE);
    }

    private void values(Trial trial, List<Integer> ids, int leader) {
        must(trial.writes() + " at node " + leader, trial.write(leader, "a", request), Trial.DONE);
        for (int id : ids) { // a follower may send clients on; whether it may be late is for the cases to judge
            Trial.Response got = trial.read(id, request);
            if (id != leader && got.isRedirect()) continue;
            got = Patience.lastWhile(it -> !it.is("value a"), request, () -> trial.read(id, request));
            must(trial.reads() + " at node " + id + " of what was written at node " + leader, got, "value a");
        }
        replicated = true;
        trial.more(leader);
    }

    private void grows(Trial trial, int leader) {
        long before = applied(trial.driver(), leader).orElse(-1);
        must(trial.writes() + " at node " + leader, trial.write(leader, "b", request), Trial.DONE);
        long after = applied(trial.driver(), leader).orElse(0);
        if (after <= before)
            throw new Wrong("tell() reports that node " + leader + " has applied " + after + " after a write, and "
                    + before + " before; applied() must grow with each write, or be omitted");
    }

    private static OptionalLong applied(OwnNodes nodes, int id) {
        try {
            return nodes.tell(id).applied();
        } catch (Exception e) {
            throw new Wrong("tell() answered for node " + id + ", and then did not: " + e, e);
        }
    }

    /** The request to the paused node outlasts all reads: its time-out would free a client that it holds up. */
    private void waitsForNobody(Trial trial, int leader, int follower) {
        Node paused = trial.driver().process(follower);
        paused.pause();
        Thread waiting = Thread.startVirtualThread(() -> trial.read(follower, TURN));
        try {
            var patience = Patience.of(request);
            for (int reads = 0; reads < MIN_READS || !patience.isOver(); reads++) {
                if (Unchecked.get(() -> waiting.join(BETWEEN))) return; // the driver's own time-out ended it
                must(
                        trial.reads() + " at node " + leader + " while another client waits for node " + follower
                                + ", which is paused,",
                        trial.read(leader, request.dividedBy(2)),
                        "value b");
            }
        } finally {
            paused.resume();
            Unchecked.await(() -> waiting.join(request));
        }
    }

    private void dies(OwnNodes nodes, int follower) {
        nodes.process(follower).kill();
        if (nodes.view(follower).answered())
            throw new Wrong("tell() answers for node " + follower + ", which was killed: it must ask that node itself");
        nodes.process(follower).start();
        serves(nodes, follower);
    }

    /** A node that is cut off and learns what was written since is reached past the links. */
    private String aroundLinks(Trial trial, List<Integer> ids, int before, int follower) {
        int leader = trial.leader(leader(trial.driver(), ids));
        int cut = leader == follower ? before : follower;
        Links links = trial.driver().links();
        var fault = links.impair(links.isolating(Set.of("" + cut)), new Impairment.Refusal());
        try {
            Trial.Response said = Patience.lastWhile(
                    it -> !it.is(Trial.DONE),
                    bound,
                    () -> trial.write(leader, "c", request)); // the node may have led a part of the data
            must(trial.writes() + " at node " + leader + " while node " + cut + " is cut off", said, Trial.DONE);
            return trial.read(cut, request).is("value c")
                    ? "a partitioned node still receives writes: nodes"
                            + " advertise addresses other than those from peer()"
                    : "";
        } finally {
            fault.release();
        }
    }
}
