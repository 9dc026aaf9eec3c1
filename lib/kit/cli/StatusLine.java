package kit.cli;

import java.io.PrintStream;
import java.util.function.Supplier;
import kit.Unchecked;

/** The last line of a terminal, which is drawn again and again. */
public final class StatusLine {
    private static final String CLEAR = "\r\u001b[2K";
    private final PrintStream out;
    private Supplier<String> text;
    private String shown = "";
    private boolean hidden;

    public StatusLine(PrintStream out) {
        this.out = out;
    }

    /** Draws the text after each period, until {@link #end}. */
    public synchronized void begin(int periodMs, Supplier<String> next) {
        text = next;
        Thread.ofPlatform().daemon().name("status-line").start(() -> {
            do Unchecked.run(() -> Thread.sleep(periodMs));
            while (above(() -> {}));
        });
    }

    /** Prints something that stays; the line comes back below it. Returns whether it is still drawn. */
    public synchronized boolean above(Runnable print) {
        if (hidden) return text != null;
        if (!shown.isEmpty()) out.print(CLEAR);
        print.run();
        shown = text == null ? "" : text.get();
        out.print(shown);
        out.flush();
        return text != null;
    }

    /** Hides or shows the status line. A hidden line prints nothing, so that a prompt can use the terminal. */
    public synchronized void hide(boolean hide) {
        if (!shown.isEmpty()) out.print(CLEAR);
        out.flush();
        shown = "";
        hidden = hide;
    }

    public void end() {
        above(() -> text = null);
    }
}
