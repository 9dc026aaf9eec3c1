package systems.own;

import java.time.Duration;

/** One value, written and read again, by the words of a kind of server; what came of it is told as in a sentence. */
interface Trial {
    String DONE = "acked";
    String NOT_TAKEN = "not sent: ";

    OwnNodes driver();

    /** Names of the driver's methods. */
    String writes();

    String reads();

    /** Returns {@link #DONE}, or what went wrong. */
    String write(int id, String value, Duration limit);

    /** Returns {@code value …} of what was written last. */
    String read(int id, Duration limit);

    /** Who leads what is written, where the cluster's nodes name this one. */
    default int leader(int named) {
        return named;
    }

    /** What else the kind owes, at the node that leads. @throws DriverCheck.Wrong that says what it does not do */
    void more(int leader);
}
