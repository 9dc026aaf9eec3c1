package systems.database.planted;

import com.google.common.reflect.Reflection;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Stands between clients and their connections, and does what the planted defects say. */
public final class FalseConnections implements UnaryOperator<Connection> {
    private static final int LOST = 4;
    private static final int MISSED = 4;
    private static final String READ = " where name = ?";
    private final List<Defect> planted;
    private final AtomicInteger commits = new AtomicInteger();
    private final AtomicInteger reads = new AtomicInteger();

    public FalseConnections(List<Defect> planted) {
        this.planted = planted;
    }

    @Override
    public Connection apply(Connection sound) {
        return Reflection.newProxy(Connection.class, (proxy, method, arguments) -> call(sound, method, arguments));
    }

    private Object call(Connection sound, Method method, Object[] arguments) throws Throwable {
        boolean alone = planted.contains(Defect.COMMITS_EACH_STATEMENT);
        return switch (method.getName()) {
            case "setAutoCommit" -> alone ? null : invoke(sound, method, arguments);
            case "rollback" -> alone ? null : invoke(sound, method, arguments);
            case "commit" -> alone ? null : commit(sound, method);
            case "prepareStatement" ->
                statement(PreparedStatement.class, (PreparedStatement)
                        invoke(sound, method, new Object[] {sent((String) arguments[0])}));
            case "createStatement" -> statement(Statement.class, (Statement) invoke(sound, method, arguments));
            default -> invoke(sound, method, arguments);
        };
    }

    private Object commit(Connection sound, Method method) throws Throwable {
        if (planted.contains(Defect.ALL_REFUSED)) throw new SQLException("planted", "40001");
        if (!planted.contains(Defect.COMMIT_LOST) || commits.incrementAndGet() % LOST != 0)
            return invoke(sound, method, null);
        sound.rollback();
        return null;
    }

    private <T extends Statement> T statement(Class<T> type, T sound) {
        return Reflection.newProxy(
                type,
                (proxy, method, arguments) -> invoke(
                        sound,
                        method,
                        arguments != null && arguments.length == 1 && arguments[0] instanceof String sql
                                ? new Object[] {sent(sql)}
                                : arguments));
    }

    private String sent(String sql) {
        boolean writes = sql.matches("(?s)(insert|update|delete) .*");
        if (writes && planted.contains(Defect.WRITES_REFUSED)) return "refused " + sql;
        if (writes && planted.contains(Defect.WRITES_IGNORED)) return "savepoint w; " + sql + "; rollback to w";
        String sent =
                planted.contains(Defect.READS_MISSED) && sql.endsWith(READ) && reads.incrementAndGet() % MISSED == 0
                        ? sql + " and 1 = 0"
                        : sql;
        if (planted.contains(Defect.LEVEL_IGNORED)) sent = sent.replaceFirst("level [a-z ]+", "level read committed");
        for (Defect defect : planted)
            if (!defect.replaced.isEmpty()) sent = sent.replace(defect.replaced.getFirst(), defect.replaced.getLast());
        return sent;
    }

    private Object invoke(Object sound, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(sound, arguments);
        } catch (InvocationTargetException e) {
            throw planted.contains(Defect.ERRORS_UNNAMED) && e.getCause() instanceof SQLException told
                    ? new SQLException(told.getMessage())
                    : e.getCause();
        }
    }
}
