package systems.database;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/** Where a database is, and as whom one enters. */
public record Address(String url, String user, String password) {
    /** Variables that say as whom; a command line would show it to others. */
    public static final String USER = "DATABASE_USER";

    public static final String PASSWORD = "DATABASE_PASSWORD";
    /** The variable for further parameters of the URL, such as {@code sslpassword=…}. */
    static final String PARAMETERS = "DATABASE_PARAMETERS";

    private static final String CONNECT_SECONDS = "10";

    public Dialect dialect() {
        return Dialect.of(url);
    }

    Address with(String query) {
        return new Address(url + (url.contains("?") ? "&" : "?") + query, user, password);
    }

    public Connection connect() throws SQLException {
        var properties = new Properties();
        if (!user.isEmpty()) properties.setProperty("user", user);
        if (!password.isEmpty()) properties.setProperty("password", password);
        if (dialect() == Dialect.POSTGRESQL) {
            properties.setProperty("connectTimeout", CONNECT_SECONDS);
            // a named statement is missing on the next connection that a pooler lends (pgbouncer.org/faq.html)
            properties.setProperty("prepareThreshold", "0");
        }
        return DriverManager.getConnection(url, properties);
    }

    @Override
    public String toString() {
        return url;
    }
}
