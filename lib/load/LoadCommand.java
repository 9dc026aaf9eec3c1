package load;

import http.Http;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import kit.LoadOptions;
import kit.UsageError;
import kit.cli.CommandText;
import kit.cli.Subcommand;
import kit.text.OwnFile;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook load}: GETs of one URL at a rate, the highest rate that keeps a goal, or two results beside each other. */
@Command(name = "load", description = {"Sends GET requests to a URL at a fixed rate, and checks the latency.", "The rate stays the same however slow the server is."},
    footer = {"  ${COMMAND-FULL-NAME} http://127.0.0.1:8080/ --rate 500 --slo 'p99<50ms' --slo 'errors<0.1%%'",
        "", "Exit code: 0 passed, 1 the load generator was the bottleneck or got no response, 2 usage error, 99 a goal was missed."})
public final class LoadCommand implements Subcommand {
    /** As k6 has it. */
    public static final int GOAL_MISSED = 99;
    static final int INVALID = 1;
    static final int USAGE = 2;
    private static final String OPERATION = "get";
    private static final double RATE = 100;
    private static final double SECONDS = 10;

    @Parameters(index = "0", arity = "0..1", paramLabel = "URL", description = "http://host:port/path")
    String url;
    @Mixin
    LoadOptions shared = new LoadOptions();
    @Option(names = "--ramp-to", paramLabel = "N", description = "ramp linearly to this final rate")
    Double rampTo;
    @Option(names = "--closed", description = "closed loop: each connection sends its next request as soon as it gets a response")
    boolean closed;
    @Option(names = "--warm-up-seconds", paramLabel = "S", description = "warm-up time, excluded from the results (default: ${DEFAULT-VALUE})", defaultValue = "1")
    double warmUpSeconds;
    @Option(names = "--connections", paramLabel = "N", description = "maximum concurrent requests (default: ${DEFAULT-VALUE})", defaultValue = "32")
    int connections;
    @Option(names = "--threads", paramLabel = "N", description = "sender threads (default: ${DEFAULT-VALUE})", defaultValue = "1")
    int threads;
    @Option(names = "--status", paramLabel = "N", description = "expected HTTP status (default: ${DEFAULT-VALUE})", defaultValue = "200")
    int status;
    @Option(names = "--max-lag-ms", paramLabel = "MS", description = "limit for the generator's p99 send delay; above it the result is invalid (default: ${DEFAULT-VALUE})", defaultValue = "10")
    double maxLagMs;
    @Option(names = "--seed", paramLabel = "LONG", description = "seed for all random choices", defaultValue = "1")
    long seed;
    @Option(names = "--out", paramLabel = "FOLDER", description = "write load-NAME.json, .hgrm and report.html to this folder")
    Path folder;
    @Option(names = "--name", paramLabel = "NAME", description = "name of the result (default: ${DEFAULT-VALUE})", defaultValue = "get")
    String name;
    @Option(names = "--compare", arity = "2..*", paramLabel = "FILE", description = "compare load-NAME.json files from before (A) and after (B) a change, or several pairs as A B A B; exit code 99 if B is worse")
    List<Path> compared = new ArrayList<>();
    /** Of a server of one's own; it is named here to say what takes it. */
    @Option(names = "--driver", hidden = true)
    Path driver;
    private final Consumer<Path> report;

    /** @param report makes a page of the results in a folder */
    public LoadCommand(Consumer<Path> report) { this.report = report; }

    @Override
    public CommandLine parser() { return new CommandLine(this).setOverwrittenOptionsAllowed(true); }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        try {
            return execute(report, out);
        } catch (IllegalArgumentException e) {
            err.println(e.getMessage());
            return USAGE;
        } catch (UncheckedIOException | IllegalStateException e) {
            err.println(e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause()));
            return INVALID;
        }
    }

    private double rate() { return shared.rate(RATE); }

    private double seconds() { return shared.durationSeconds(SECONDS); }

    private int execute(Consumer<Path> report, PrintStream out) {
        if (driver != null) throw new UsageError("--driver " + driver + ": this sends HTTP to a URL; " + CommandText.script("run_all.java") + " 608 609 --driver " + driver + " puts a load on a key-value store of your own");
        if (!compared.isEmpty()) {
            var comparison = Comparison.of(compared.stream().map(LoadFiles::read).toList());
            comparison.lines().forEach(out::println);
            return comparison.isWorse() ? GOAL_MISSED : comparison.isInvalid() ? INVALID : 0;
        }
        if (url == null) throw new UsageError("give a URL, or --compare; --help shows more");
        List<Threshold> thresholds = shared.slo(List.of()).stream().map(Threshold::parse).toList();
        thresholds.forEach(t -> t.requireOneOf(List.of(OPERATION)));
        return shared.findsMax() ? search(thresholds, out) : measure(thresholds, report, out);
    }

    private int measure(List<Threshold> thresholds, Consumer<Path> report, PrintStream out) {
        if (folder != null) OwnFile.require(folder.resolve("report.html"), "<title>Load</title>", "--out");
        LoadResult result = load(rate(), seconds()).run();
        out.println(result.told());
        tellCost(result, out);
        thresholds.forEach(t -> out.println("  " + t.told(result) + (t.holds(result) ? "" : result.excuse(t).map(why -> ", but " + why).orElse(""))));
        if (folder != null) {
            report.accept(folder);
            out.println("  written to " + folder);
        }
        if (!result.faults().isEmpty() || result.all().right() == 0) return INVALID;
        List<Threshold> missed = thresholds.stream().filter(t -> !t.holds(result)).toList();
        if (missed.isEmpty()) return 0;
        return missed.stream().allMatch(t -> result.excuse(t).isPresent()) ? INVALID : GOAL_MISSED;
    }

    private static void tellCost(LoadResult result, PrintStream out) {
        Generator g = result.generator();
        long all = result.parts().values().stream().mapToLong(p -> p.all().right()).sum();
        out.println(String.format(Locale.ROOT, "  %.0f right answers/s; %.0f requests per client CPU-second", result.rightPerSecond(), all / g.cpuSeconds()));
    }

    private int search(List<Threshold> thresholds, PrintStream out) {
        if (thresholds.isEmpty()) throw new UsageError("--find-max needs a goal, such as --slo 'p99<20ms'");
        if (closed || rampTo != null || folder != null) throw new UsageError("--find-max chooses its own rates and writes no files: omit --closed, --ramp-to and --out");
        var found = new HighestRate(thresholds, at -> load(at, seconds()).run()).from(rate(), probe -> out.println("  " + probe));
        out.println(found.told());
        return found.perSecond() > 0 ? 0 : found.generatorsLimit() ? INVALID : GOAL_MISSED;
    }

    private Load load(double at, double seconds) {
        if (!url.startsWith("http://")) throw new UsageError(url + " is not of the form http://host:port/path");
        URI uri = Http.urlWithHost(url);
        String authority = uri.getHost() + ":" + (uri.getPort() < 0 ? 80 : uri.getPort());
        String target = (uri.getRawPath().isEmpty() ? "/" : uri.getRawPath()) + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
        Exchange get = Exchange.expecting(status, Exchange.request("GET", target, authority, null));
        return Load.open(name, seed, folder).to(authority).connections(connections).threads(threads).maxLagMs(closed ? Double.MAX_VALUE : maxLagMs)
            .schedule(schedule(at, seconds)).warmUp(Span.time(warmUpSeconds)).operation(OPERATION, 1, random -> get);
    }

    private Schedule schedule(double at, double seconds) {
        if (closed) return Schedule.closed(Span.time(warmUpSeconds + seconds));
        Stage counted = rampTo == null ? Stage.steady(at, Span.time(seconds)) : Stage.ramp(at, rampTo, Span.time(seconds));
        return warmUpSeconds > 0 ? Schedule.of(Stage.steady(at, Span.time(warmUpSeconds)), counted) : Schedule.of(counted);
    }
}
