package driver;

/** What cases do to a node that runs already, by {@link Server#order}. */
public enum Order {
    START("start"),
    STOP("stop"),
    KILL("kill"),
    PAUSE("pause"),
    RESUME("unpause"),
    LOGS("logs");

    private final String docker;

    Order(String docker) {
        this.docker = docker;
    }

    /** The word that Docker and Podman have for it, also behind {@code compose}. */
    public String docker() {
        return docker;
    }
}
