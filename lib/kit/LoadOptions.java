package kit;

import java.util.ArrayList;
import java.util.List;
import kit.cli.OptionUsage;
import picocli.CommandLine.Option;

/** The options of a load (docs/reference/load.md): those of cases, of which others take no notice, and of the command load. */
public final class LoadOptions {
    /** How many rates are tried at most by a search for the highest one. */
    public static final int PROBES = 30;
    OptionUsage usage = new OptionUsage();
    @Option(names = {"--qps", "--rate"}, paramLabel = "N", description = "load: requests per second (default: the case's own; the command load: 100)")
    Double rate;
    @Option(names = {"--duration", "--duration-seconds"}, paramLabel = "S", description = "load: measured duration (default: the case's own; the command load: 10)")
    Double durationSeconds;
    @Option(names = "--slo", paramLabel = "GOAL", description = "load: a goal such as 'p99<50ms', 'put:max<=1s' or 'errors<0.1%%'; replaces the case's own goals; repeatable")
    List<String> slo = new ArrayList<>();
    @Option(names = "--find-max", description = "load: search for the highest rate that meets the goals, starting at --rate; enables the case that does so")
    boolean findMax;

    /** Requests per second. */
    public double rate(double usual) { return usage.read("--rate", rate) == null ? usual : rate; }

    /** How long a load counts. */
    public double durationSeconds(double usual) {
        return usage.read("--duration-seconds", durationSeconds) == null ? usual : durationSeconds;
    }

    /** What all loads of a case together may count beyond what it has time for. */
    double additionalSeconds() { return (durationSeconds == null ? 0 : durationSeconds) * (findMax ? PROBES : 1); }

    /** The goals as they were written, or the usual ones. */
    public List<String> slo(List<String> usual) { return usage.read("--slo", slo).isEmpty() ? usual : slo; }

    /** Whether the highest rate is searched for. */
    public boolean findsMax() { return usage.read("--find-max", findMax); }
}
