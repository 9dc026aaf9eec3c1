package systems.declared;

import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/**
 * The answer to a request.
 *
 * @param status such as {@code status 503} or {@code exit code 1}, with any error message
 * @param text the body, rows or standard output
 */
record Response(Kind kind, String status, String text) {
    private static final int SHOWN_CHARS = 300;

    enum Kind {
        SUCCESS,
        /** The request may or may not have taken effect. */
        FAILURE,
        /** HTTP's 404, which is an answer if a read names one value. */
        NOT_FOUND,
        /** Waiting is unlikely to help, as after a syntax error. */
        MISTAKE
    }

    static Response failure(String status) {
        return new Response(Kind.FAILURE, status, "");
    }

    boolean isSuccess() {
        return kind == Kind.SUCCESS;
    }

    static String brief(String text) {
        String start = Secrets.mask(StringUtils.left(text, 8 * SHOWN_CHARS)).strip();
        return StringUtils.abbreviate(start.replaceAll("\\R", " ⏎ ").replaceAll("\\p{Cntrl}", "·"), SHOWN_CHARS);
    }

    @Override
    public String toString() {
        return brief(status) + (text.isBlank() ? "" : ": " + brief(text));
    }
}
