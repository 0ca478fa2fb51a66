/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Messages;
import io.sluice.connectors.Settings;
import io.sluice.connectors.WrongSetting;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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

    private SqlErrors() {}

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
        return hasState(error, RETRIABLE_STATES) || RETRIABLE_CODES.contains(error.getErrorCode())
                ? new RetriableException(message)
                : new ConnectException(message);
    }

    /** For a failure to connect. 08004 means that PostgreSQL wants a password, and there is none. */
    static WrongSetting wrongSetting(SQLException e) {
        return hasState(e, List.of("28"))
                        || (hasState(e, List.of("08004")) && reason(e).contains("password"))
                ? new WrongSetting(Settings.PASSWORD, "The database refuses the login: " + reason(e))
                : new WrongSetting(Settings.URL, "Cannot connect to the database: " + reason(e));
    }

    private static SQLException unwrap(SQLException e) {
        return e instanceof BatchUpdateException && e.getCause() instanceof SQLException cause ? unwrap(cause) : e;
    }

    private static boolean hasState(SQLException e, List<String> prefixes) {
        return prefixes.stream().anyMatch(Objects.requireNonNullElse(e.getSQLState(), "")::startsWith);
    }
}
