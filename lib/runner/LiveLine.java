package runner;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kit.SetupError;
import kit.Unchecked;
import kit.cli.StatusLine;
import kit.pause.Terminal;

/**
 * The last line of a terminal while a run goes on: how far it is, and each running case with its step and seconds.
 */
final class LiveLine implements RunListener {
    private static final int REDRAW_MS = 200;
    private static final int USUAL_COLUMNS = 80;

    private record Running(String step, long sinceNanos) {}

    private final StatusLine status;
    private final Map<Turn, Running> running = new LinkedHashMap<>();
    private int columns = USUAL_COLUMNS;
    private int total;
    private int done;
    private int bad;

    LiveLine(StatusLine status) { this.status = status; }

    @Override public void runBegins(RunResult nothingYet, List<CaseFile> selected) {
        total = selected.size();
        columns = columnsOfTerminal();
        status.begin(REDRAW_MS, this::text);
    }

    @Override public synchronized void caseBegins(Turn t) { running.put(t, new Running("", System.nanoTime())); }

    @Override public synchronized void stepBegins(Turn t, String title) {
        running.computeIfPresent(t, (k, r) -> new Running(title, r.sinceNanos()));
    }

    @Override public synchronized void caseHolds(CaseOutcome o, List<String> where) { running.remove(o.turn()); }

    @Override public synchronized void caseEnded(CaseOutcome o, RunResult soFar) {
        running.remove(o.turn());
        done++;
        if (!o.good()) bad++;
    }

    private synchronized String text() {
        if (running.isEmpty()) return "";
        var line = new StringBuilder("[" + done + "/" + total + (bad > 0 ? ", " + bad + " bad" : "") + "]");
        int share = (columns - 1 - line.length()) / running.size();
        running.forEach((t, r) -> line.append(part(t, r, share)));
        return line.substring(0, Math.min(line.length(), columns - 1));
    }

    /** Each running case gets its share of the line; a long step is cut, the seconds are not. */
    private static String part(Turn t, Running r, int share) {
        String seconds = String.format(Locale.ROOT, " %.1f s", (System.nanoTime() - r.sinceNanos()) / 1e9);
        String step = r.step().isEmpty() ? "set-up" : r.step();
        int room = Math.max(0, share - 3 - t.id().length() - seconds.length());
        return "  " + t.id() + " " + (step.length() <= room ? step : step.substring(0, Math.max(0, room - 1)) + "…") + seconds;
    }

    private static int columnsOfTerminal() {
        int columns = Unchecked.orElse(0, SetupError.class,
            () -> Terminal.ofCommand().map(it -> it.size().columns()).orElse(0));
        return columns > 20 ? columns : USUAL_COLUMNS;
    }
}
