package driver;

/** The server has surely not carried the request out, so that a client may ask another node. Where that is not certain, throw anything else. */
public class NotTaken extends Exception {
    public NotTaken(String why) {
        super(why);
    }
}
