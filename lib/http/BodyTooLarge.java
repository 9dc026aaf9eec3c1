package http;

import java.io.IOException;

/** The cause of a {@link NoAnswer} whose body exceeds what a client keeps in memory. */
public final class BodyTooLarge extends IOException {
    BodyTooLarge(int limitBytes) {
        super("a body beyond " + limitBytes + " bytes");
    }
}
