package driver;

/** The server refuses the request itself, such as one that is too big, whichever node is asked. The message is the server's: a word for the kind of error, and a sentence. */
public final class Refused extends Exception {
    public Refused(String why) {
        super(why);
    }
}
