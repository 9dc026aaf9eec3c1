package hunt;

/** A node whose clients are started by a case and not by {@link Round#run}. The hunt passes each round to it. */
public interface RoundListener {
    void roundBegins(Round round);
}
