/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Messages;
import io.sluice.connectors.Settings;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.WrongSetting;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/** Tells whose fault an error is: the record's, that of the moment, or that of the connector's settings and rights. */
final class SqlErrors {
    /** Cardinality, data, constraints, check option, SIGNAL, a limit such as an index row's size, and RAISE. */
    private static final List<String> REFUSED_STATES = List.of("21", "22", "23", "44", "45", "54000", "P0001");

    /** The syntax of a value such as a tsvector, and a value that is nested too deeply. A broken trigger has them too. */
    private static final List<String> PARSER_STATES = List.of("42601", "54001");

    /** MySQL has no such state for: row size, truncation, no default, bad value, no partition, depth, CHECK. */
    private static final Set<Integer> REFUSED_CODES = Set.of(1118, 1265, 1364, 1366, 1526, 3157, 3819);

    /** Connection, deadlock, resources, shutdown or cancellation, lock timeout, a standby, an idle transaction. */
    private static final List<String> RETRIABLE_STATES = List.of("08", "40", "53", "57", "55P03", "25006", "25P03");

    /** MySQL: a read-only server, and an idle session that it has closed. */
    private static final Set<Integer> RETRIABLE_CODES = Set.of(1290, 4031);

    /** Rights, a missing column or table in either database, and no unique index for the key. */
    private static final List<String> TABLE_STATES = List.of("42501", "42703", "42S22", "42P01", "42S02", "42P10");

    /** MySQL: no right for a table, or for a column. */
    private static final Set<Integer> DENIED_CODES = Set.of(1142, 1143);

    /** MySQL: NULL is not allowed, and there is no default. */
    private static final Set<Integer> NULL_CODES = Set.of(1048, 1364);

    /** PostgreSQL: the syntax of a value, that of a time, and a number that is read as the fields of a time. */
    private static final List<String> UNREADABLE_STATES = List.of("22P02", "22007", "22008");

    /** MySQL: an unknown label, a bad time, a bad number or character, and bad JSON. */
    private static final Set<Integer> UNREADABLE_CODES = Set.of(1265, 1292, 1366, 3140);

    private static final int NO_PARTITION_CODE = 1526;

    private SqlErrors() {}

    /** PostgreSQL has the same state for policies and sequences, which no right on the table cures. */
    static boolean isDenied(SQLException e) {
        return DENIED_CODES.contains(unwrap(e).getErrorCode()) || reason(e).startsWith("permission denied for table");
    }

    /** Whether a query needs a function, a feature or a right that is missing. */
    static boolean isUnsupported(SQLException e) {
        return hasState(unwrap(e), List.of("42", "0A"));
    }

    static boolean isUnreadableValue(SQLException e) {
        return hasState(unwrap(e), UNREADABLE_STATES)
                || UNREADABLE_CODES.contains(unwrap(e).getErrorCode());
    }

    /** PostgreSQL gives this error the state of a CHECK, and translates its message. */
    static boolean isMissingPartition(SQLException e) {
        return unwrap(e).getErrorCode() == NO_PARTITION_CODE || "ExecFindPartition".equals(field(e, "getRoutine"));
    }

    /** The table that an error names. It may be a partition of the one that was written. */
    static TableName table(SQLException e, TableName written) {
        String table = field(e, "getTable");
        return table == null ? written : new TableName(field(e, "getSchema"), table);
    }

    static boolean isNullViolation(SQLException e) {
        return hasState(unwrap(e), List.of("23502"))
                || NULL_CODES.contains(unwrap(e).getErrorCode());
    }

    /** Whether the column is the first name in an error's reason. Each language has its own quotation marks. */
    static boolean isAbout(String reason, String column) {
        String quotes = "\"'\\p{Pi}\\p{Pf}";
        return reason.matches(
                "[^%1$s]*[%1$s] ?%2$s ?[%1$s].*".formatted(quotes, Pattern.quote(Messages.oneLine(column))));
    }

    static boolean isRefusal(SQLException e) {
        SQLException error = unwrap(e);
        // This name is in the context of a trigger's error, in every language.
        boolean isOfTrigger = String.valueOf(error.getMessage()).contains("PL/pgSQL");
        return (hasState(error, PARSER_STATES) && !isOfTrigger)
                || hasState(error, REFUSED_STATES)
                || REFUSED_CODES.contains(error.getErrorCode());
    }

    static String reason(SQLException e) {
        SQLException error = unwrap(e);
        if (error.getErrorCode() == MySqlDialect.OTHER_UNIQUE_KEY) {
            return "a row with another key has the same value in a unique column";
        }
        // The further lines of PostgreSQL repeat the row.
        String line = String.valueOf(error.getMessage()).lines().findFirst().orElse("");
        line = Messages.oneLine(line.replaceFirst("^(ERROR|FATAL): ", "").replaceAll("jdbc:\\S+", Settings.URL));
        return hasState(error, List.of("08")) && error.getCause() != null
                ? line + " (" + Messages.rootCause(error) + ")"
                : line;
    }

    /** It has no cause, because the message of a failed batch contains its values. */
    static ConnectException failure(SQLException e) {
        SQLException error = unwrap(e);
        String message = "The database failed: " + reason(error);
        if (hasState(error, RETRIABLE_STATES) || RETRIABLE_CODES.contains(error.getErrorCode())) {
            return new RetriableException(message);
        }
        return hasState(error, TABLE_STATES) || isDenied(error)
                ? new TableProblem(message)
                : new ConnectException(message);
    }

    /** For a statement that creates or alters a table. A user with more rights may be able to run it. */
    static ConnectException failure(SQLException e, String problem, String statement) {
        return failure(e) instanceof RetriableException retriable
                ? retriable
                : new TableProblem(problem + " (" + reason(e) + ")", statement);
    }

    /** For a failure to connect. 08004 means that PostgreSQL wants a password, and there is none. */
    static WrongSetting wrongSetting(SQLException e) {
        return hasState(e, List.of("28"))
                        || (hasState(e, List.of("08004")) && reason(e).contains("password"))
                ? new WrongSetting(Settings.PASSWORD, "The database refuses the login: " + reason(e))
                : new WrongSetting(Settings.URL, "Cannot connect to the database: " + reason(e));
    }

    /** A field of PostgreSQL's error, or null. The plugin is compiled without the drivers. */
    private static String field(SQLException e, String getter) {
        SQLException error = unwrap(e);
        try {
            Object fields = error.getClass().getMethod("getServerErrorMessage").invoke(error);
            return fields == null
                    ? null
                    : (String) fields.getClass().getMethod(getter).invoke(fields);
        } catch (ReflectiveOperationException otherDriver) {
            return null;
        }
    }

    private static SQLException unwrap(SQLException e) {
        return e instanceof BatchUpdateException && e.getCause() instanceof SQLException cause ? unwrap(cause) : e;
    }

    private static boolean hasState(SQLException e, List<String> prefixes) {
        return prefixes.stream().anyMatch(Objects.requireNonNullElse(e.getSQLState(), "")::startsWith);
    }
}
