package systems.fetchbox;

import cluster.Cluster;
import cluster.Wait;
import cluster.Wait.Seen;
import deploy.Deployment;
import http.Http;
import http.Listener;
import http.Reply;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import kit.Case;
import kit.Patience;
import kit.SetupError;
import kit.Skipped;
import kit.Unchecked;
import systems.quorum.JudgedCluster;
import systems.s3.S3Objects;
import systems.s3.WatchedBucket;

/** A running pipeline: API, workers, the log, the object store, and the words of a case for them (docs/contracts/pipeline.md). */
public final class Pipeline extends JudgedCluster {
    /** The job type of cases that are not about handlers. */
    public static final String TYPE = "docs";
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration SHARED_LIMIT = Duration.ofSeconds(45);
    private static final int NOT_FOUND = 404;
    /** States that nothing changes any more. */
    static final Set<String> ENDED = Set.of("completed", "failed");
    private final Processes own;
    private final Http http;
    private final Http probe;
    private final MessageLog log;
    private final S3Objects s3;
    private int tried;

    Pipeline(Case c, Processes own) {
        super(c);
        this.own = own;
        consistsOf(new Cluster(own.besides(), false)); // API and workers are judged by their services
        http = new Http("api", "http://" + own.apiAddress(), REQUEST_LIMIT, c.trail());
        probe = new Http("api", "http://" + own.apiAddress(), REQUEST_LIMIT, Listener.NONE);
        log = own.broker.log;
        s3 = new S3Objects(own.store.bucket, c.trail());
    }

    /** Starts one, whose workers share the tasks already. A case asks {@link systems.FetchBox} for it. */
    public static Pipeline start(Case c, PipelineConfig config, Wanted wanted) {
        var pipeline = c.closeAtEnd(new Pipeline(c, new Processes(c, config, wanted)));
        boolean mayLackJobs = !ThisSystem.startsReference(c.options()) && wanted.workers() > 0;
        if (mayLackJobs && pipeline.submit(Manifest.empty()).status() == NOT_FOUND)
            throw new Skipped("not implemented: POST /jobs is answered 404");
        if (wanted.workers() > 1)
            Wait.until("the workers share the tasks", SHARED_LIMIT, POLL, () -> {}, () -> pipeline.shared(wanted.workers()));
        return pipeline;
    }

    /** Until then what the first has in hand may pass to another, and come again. */
    private Seen<Boolean> shared(int workers) {
        int members = log.members(Topic.TASKS, "workers");
        return members >= Math.min(workers, log.partitionCount(Topic.TASKS)) ? Seen.done(true) : Seen.notYet(members + " members");
    }

    public URI apiAddr() { return URI.create("http://" + own.apiAddress()); }

    public MessageLog log() { return log; }

    /** The name of the default bucket. */
    public String bucket() { return own.store.bucket.name(); }

    /** What the default bucket holds. */
    public S3Objects s3() { return s3; }

    /** Where the body of a resource is stored, unless the handler of its job says otherwise. */
    public static String key(String jobId, String resource) { return "resources/" + TYPE + "/" + jobId + "/" + resource; }

    /** Another bucket of the same store, which a handler names. */
    public S3Objects s3(String bucket) {
        return c.closeAtEnd(new S3Objects(own.store.bucket.named(bucket), c.trail()));
    }

    /** Requests to the store go by this relay, in a pipeline that was asked to watch them. */
    public WatchedBucket watched() { return own.watched.orElseThrow(() -> new SetupError("the store is not watched: FetchBox.pipeline(c).watchStore()")); }

    public Part api() { return own.parts.getFirst(); }

    /** By its number, from 1; the API's process, where one program plays both. */
    public Part worker(int number) { return own.parts.get(own.parts.size() == 1 ? 0 : number); }

    /** The only worker. */
    public Part worker() { return worker(1); }

    /** The broker of the log. @throws Skipped when the case did not start it */
    public Part broker() { return own.broker.part().orElseThrow(() -> notOurs("--iggy", "--iggy-binary")); }

    /** The S3 server. @throws Skipped when the case did not start it */
    public Part store() { return own.store.part().orElseThrow(() -> notOurs("--s3-endpoint", "--minio-binary")); }

    private static Skipped notOurs(String there, String toStart) {
        return new Skipped("this case cannot stop the server of " + there + "; use " + toStart
            + " to let it start its own");
    }

    /** Each of them, once where one process plays two. */
    public List<Part> parts() { return own.parts(); }

    /** Its nodes are the {@link #parts}, in their order. Broker and store serve no later case once this is called. */
    @Override public Deployment deployment() {
        ownDeployment();
        own.broker.part().ifPresent(part -> deployment.manage("log", part));
        own.store.part().ifPresent(part -> deployment.manage("store", part));
        return deployment;
    }

    /** API and workers, without the log and the store that they use. */
    Deployment ownDeployment() {
        if (deployment.ids().isEmpty())
            own.parts.forEach(part -> deployment.manage(part == api() ? "api" : "worker", part));
        return deployment;
    }

    /** Plain requests to the API. */
    public Http http() { return http; }

    /** Posts a manifest of {@link #TYPE}. */
    public Submitted submit(Manifest manifest) { return submitManifest(manifest.bytes(), TYPE, Map.of()); }

    /** @param headers more of them */
    public Submitted submitManifest(byte[] body, String jobType, Map<String, String> headers) {
        Http.Request request = http.post("/jobs", body).header("content-type", "application/json").header("x-fetchbox-job-type", jobType);
        headers.forEach(request::header);
        return new Submitted(request.send());
    }

    public JobSnapshot job(String jobId) { return new JobSnapshot(http.get("/operators/jobs/" + jobId).send(), List.of()); }

    /**
     * Asks until the job has this state, has ended otherwise, or the time is over, and once more for the snapshot. The answers
     * on the way are never tampered with: a check of what took its time cannot ask again.
     */
    public JobSnapshot waitForJob(String jobId, String wanted, Duration limit) {
        List<String> seen = new ArrayList<>();
        c.settingUp(() -> Patience.lastWhile(state -> !state.equals(wanted) && !ENDED.contains(state), limit, () -> {
            String state = state(jobId);
            if (!state.isEmpty() && (seen.isEmpty() || !seen.getLast().equals(state))) seen.add(state);
            return state;
        }));
        return new JobSnapshot(job(jobId).reply(), List.copyOf(seen));
    }

    /** Waits for the end of a job that should be completed. */
    public JobSnapshot waitForEnd(String jobId) { return waitForJob(jobId, "completed", Duration.ofSeconds(30)); }

    /** Empty while the API is away. */
    private String state(String jobId) {
        return probe.get("/operators/jobs/" + jobId).attempt().map(job -> job.text("status")).orElse("");
    }

    /** The job's log from its beginning. */
    public List<LogLine> logs(String jobId) { return LogLine.of(logs(jobId, "?since_offset=0", "application/json")); }

    /** @param since offset of the first entry; @param limit how many at most */
    public List<LogLine> logs(String jobId, long since, int limit) { return LogLine.of(logs(jobId, "?since_offset=" + since + "&limit=" + limit, "application/json")); }

    /** @param query with its question mark, or empty; @param accept what is accepted, empty for no such header */
    public Reply logs(String jobId, String query, String accept) {
        Http.Request request = http.get("/operators/jobs/" + jobId + "/logs" + query);
        if (!accept.isEmpty()) request.header("accept", accept);
        return request.send();
    }

    /** The entries of an answer of {@link #logs(String, String, String)}. */
    public static List<LogLine> lines(Reply logs) { return LogLine.of(logs); }

    public List<DeadLetter> deadLetters(String jobId) { return log.deadLetters(jobId); }

    /** Tasks that were published and are not acknowledged. */
    public long lag() { return log.lag(Topic.TASKS, "workers"); }

    /** Starts one more process by a changed configuration: "exit N", "runs on" when it serves, or that it does neither. */
    public String tryConfig(UnaryOperator<PipelineConfig> change) { return tried(Attempt.BY_COMMAND_LINE, change); }

    /** Starts one more process by the same configuration, which FETCHBOX_CONFIG alone names: "exit N", or "runs on". */
    public String tryVariable() { return tried(Attempt.BY_VARIABLE, same -> same); }

    /** As {@link #tryVariable}, but nothing names the file: it is config/fetchbox.toml in the working folder. */
    public String tryDefaultFile() { return tried(Attempt.BY_DEFAULT, same -> same); }

    private String tried(Attempt attempt, UnaryOperator<PipelineConfig> change) {
        return c.settingUp(() -> Unchecked.get(() -> attempt.outcome(c, own, "tried" + ++tried, change)));
    }

    @Override public List<String> whereabouts() {
        List<String> lines = new ArrayList<>(List.of("api    " + apiAddr(), "log    " + own.broker.settings.get("endpoint"), "s3     " + own.store.bucket));
        lines.addAll(super.whereabouts());
        return lines;
    }

    /** Ends all processes. */
    @Override protected void end() {
        http.close();
        probe.close();
        s3.close();
        own.close();
    }
}
