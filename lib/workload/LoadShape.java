package workload;

/** The load of a round. The runner sets the clients and their pace by it, and a generator its keys. */
public enum LoadShape {
    /** Few clients, which rest between their turns. */
    LIGHT,
    /** Many clients without rests. */
    SATURATED,
    /** Few clients without rests, all on one key, row or partition. */
    HOT_KEY,
    /** Writers without rests, and consumers that stall. */
    SLOW_CONSUMERS,
    /** Many writers add data for some time before the first fault. Consumers wait for the heal. */
    GROWTH;

    public boolean hasManyClients() {
        return this == SATURATED || this == GROWTH;
    }
}
