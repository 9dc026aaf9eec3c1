package hunt.simulated;

import kit.Case;
import kit.Header;
import kit.Result;

/** Passes the notes of the warm-up on to the outer case. Later runs would only repeat them. */
record WarmUpListener(Case c) implements Case.Host {
    @Override
    public Header header() {
        return c.header();
    }

    @Override
    public void stepBegins(String caseName, String title) {
        c.progress(title);
    }

    @Override
    public void noted(String text) {
        c.note(text);
    }

    @Override
    public void prepares(String what) {
        c.announce(what);
    }

    @Override
    public void ended(Result result) {}
}
