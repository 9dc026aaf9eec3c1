package systems.redis;

import java.net.URI;
import java.util.Locale;
import kit.SetupError;

/** A URL of {@code --redis-url} as its users write it. */
final class RedisUrl {
    static final int USUAL_PORT = 6379;

    private RedisUrl() {}

    /** With its port, which may be left out and which not every client adds; {@link SetupError} when it names no server. */
    static String complete(String given) {
        URI url = parsed(given.strip());
        if (url.getPort() >= 0) return url.toString();
        String user = url.getRawUserInfo() == null ? "" : url.getRawUserInfo() + "@";
        String rest = (url.getRawPath() == null ? "" : url.getRawPath())
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        return url.getScheme().toLowerCase(Locale.ROOT) + "://" + user + url.getHost() + ":" + USUAL_PORT + rest;
    }

    private static URI parsed(String given) {
        if (!given.matches("(?i)rediss?://.+"))
            throw new SetupError("--redis-url " + given + ": not of the form redis://host:port");
        try {
            URI url = URI.create(given);
            if (url.getHost() != null) return url;
        } catch (IllegalArgumentException e) {
            // said below
        }
        throw new SetupError("--redis-url " + given
                + ": no host can be read from it; a host has no '_', and in a password @ : / # % are written"
                + " as %40 %3A %2F %23 %25");
    }
}
