package kit.text;

/** An exception as logs and reports tell it: with what caused it. */
public final class Causes {
    private static final int MOST = 5;

    private Causes() {}

    /** Such as "java.io.IOException: no answer, caused by java.net.SocketException: reset". */
    public static String told(Throwable e) {
        String text = String.valueOf(e);
        Throwable cause = e.getCause();
        for (int i = 0; i < MOST && cause != null; i++, cause = cause.getCause())
            if (!text.contains(cause.toString()))
                text += ", caused by " + cause; // many repeat the message of their cause
        return text;
    }
}
