package runner.report;

import cluster.Node;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.TextFile;

/** Reads the time at the head of a log line, whatever its format, as milliseconds since the start of the case. */
final class LogClock {
    /** Of each line of case.log: the time of day and a space. */
    static final int PREFIX = 13;
    private static final long DAY_MS = 86_400_000;
    /** A server's clock is this one; what lies further off is in another zone, or no time at all. */
    private static final long SLACK_MS = 60_000;
    private static final Pattern TIME = Pattern.compile("(?:^\\W{0,4}|(?<=\"ts\":\")" // or as etcd and Redis log it
        + "|^\\d+:[A-Z] \\d+ \\w+ \\d{4} )(?:(\\d{4}-\\d\\d-\\d\\d)[T ])?"
        + "(\\d\\d:\\d\\d:\\d\\d)(?:[.,](\\d{1,9}))?\\d*\\s?(Z|[+-]\\d\\d:?\\d\\d)?\\]?\\s*");

    private final ZonedDateTime start;
    final long durationMs;

    LogClock(String startedAt, long durationMs) {
        start = Instant.parse(startedAt).atZone(ZoneId.systemDefault());
        this.durationMs = durationMs;
    }

    /** The clock for the lines of one log, whose host may be ahead. */
    LogClock of(List<String> log) {
        if (log.isEmpty() || !log.getLast().matches(Node.AHEAD + "-?\\d+")) return this;
        long ahead = Long.parseLong(log.getLast().substring(Node.AHEAD.length()));
        return new LogClock(start.toInstant().plusMillis(ahead).toString(), durationMs);
    }

    OptionalLong atMs(String line) {
        Matcher m = TIME.matcher(TextFile.plain(line));
        if (!m.find()) return OptionalLong.empty();
        try {
            LocalTime time = LocalTime.parse(m.group(2) + (m.group(3) == null ? "" : "." + m.group(3)));
            if (m.group(4) != null) return within(since(m.group(1), time, ZoneOffset.of(m.group(4))));
            OptionalLong local = within(since(m.group(1), time, start.getZone()));
            return local.isPresent() ? local : within(since(m.group(1), time, ZoneOffset.UTC));
        } catch (java.time.DateTimeException e) {
            return OptionalLong.empty();
        }
    }

    String withoutTime(String line) {
        String plain = TextFile.plain(line);
        return atMs(plain).isPresent() ? TIME.matcher(plain).replaceFirst("") : plain;
    }

    /** Without a date it is the day of the start, or the one after it when midnight lies between. */
    private long since(String date, LocalTime time, ZoneId zone) {
        LocalDate day = date == null ? start.withZoneSameInstant(zone).toLocalDate() : LocalDate.parse(date);
        long ms = time.atDate(day).atZone(zone).toInstant().toEpochMilli() - start.toInstant().toEpochMilli();
        return date == null && ms < -DAY_MS / 2 ? ms + DAY_MS : ms;
    }

    private OptionalLong within(long ms) { return ms < -SLACK_MS || ms > durationMs + SLACK_MS ? OptionalLong.empty() : OptionalLong.of(Math.max(0, ms)); }
}
