package driver;

/**
 * One client at one node, whatever the kind of its server. It is used by one thread at a time. An exception leaves open
 * whether a request was carried out, but for {@link NotTaken} and {@link Refused}.
 */
public interface AnyClient extends AutoCloseable {
    /** Whether it can be asked now; one that connects by itself may take a while. */
    default boolean isConnected() {
        return true;
    }

    @Override
    default void close() throws Exception {}
}
