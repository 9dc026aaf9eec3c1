package exchange.protocol;

/** What earlier connections to one server have shown about its protocol. */
public final class Dependency {
    volatile boolean speaksKafka;
}
