package systems.declared;

import driver.yaml.Template;
import http.Percent;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A request by {@code sql}: one statement that commits by itself. Its rows are lines, with tabs between columns. */
record SqlTransport(String url, String statement) implements Transport {
    private static final Pattern LITERAL_OR_CODE = Pattern.compile("'((?:[^']|'')*+)'|[^']+");
    private static final int FETCHED_ROWS = 10_000;

    @Override
    public List<String> templates() {
        return List.of(url, statement);
    }

    @Override
    public String describe(Call call) {
        return call.fill(statement);
    }

    /** A value from outside the file becomes a parameter, together with any string literal around it. */
    private String withParameters(Call call, List<String> parameters) {
        UnaryOperator<String> bind = value -> {
            parameters.add(value);
            return "?";
        };
        return LITERAL_OR_CODE.matcher(statement).replaceAll(part -> {
            String literal = part.group(1);
            boolean isBound =
                    literal != null && Template.namesIn(literal).stream().anyMatch(call.view()::isData);
            return Matcher.quoteReplacement(
                    isBound ? bind.apply(call.fill(literal.replace("''", "'"))) : call.fill(part.group(), bind));
        });
    }

    @Override
    public Response send(Call call) {
        List<String> parameters = new ArrayList<>();
        String sql = withParameters(call, parameters);
        String address = call.fill(url, Percent::query);
        try (var connection = DriverManager.getConnection(address);
                var sent = parameters.isEmpty() ? connection.createStatement() : connection.prepareStatement(sql)) {
            sent.setFetchSize(FETCHED_ROWS);
            // PostgreSQL infers the type of an untyped parameter, as it does for a literal
            int type = address.startsWith("jdbc:postgresql:") ? Types.OTHER : Types.VARCHAR;
            boolean hasRows;
            if (sent instanceof PreparedStatement prepared) {
                for (int i = 0; i < parameters.size(); i++) prepared.setObject(i + 1, parameters.get(i), type);
                hasRows = prepared.execute();
            } else hasRows = sent.execute(sql);
            return new Response(Response.Kind.SUCCESS, "committed", hasRows ? rowsOf(sent.getResultSet()) : "");
        } catch (SQLException e) {
            boolean isMistake = Objects.toString(e.getSQLState(), "").matches("(42|28).*");
            return new Response(
                    isMistake ? Response.Kind.MISTAKE : Response.Kind.FAILURE, String.valueOf(e.getMessage()), "");
        }
    }

    private static String rowsOf(ResultSet rows) throws SQLException {
        var text = new StringBuilder();
        int columns = rows.getMetaData().getColumnCount();
        while (rows.next()) {
            for (int i = 1; i <= columns; i++) text.append(rows.getString(i)).append(i < columns ? '\t' : '\n');
            if (text.length() > MAX_ANSWER_BYTES) throw Transport.tooLarge();
        }
        return text.toString();
    }
}
