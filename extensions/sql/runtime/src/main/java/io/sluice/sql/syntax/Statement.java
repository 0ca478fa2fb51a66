/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Name;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** A statement as its author wrote it. The names of {@code WITH} are in upper case, unless they were quoted. */
public sealed interface Statement {
    /** The statements that change the catalog. */
    sealed interface Definition extends Statement {}

    /** The start of {@code CREATE STREAM} and {@code CREATE TABLE}. */
    record Target(Name name, boolean isTable, boolean replace, boolean ifNotExists, Map<String, String> properties) {}

    record CreateSource(Target target, boolean readOnly, List<ColumnDefinition> columns) implements Definition {}

    record CreateAs(Target target, Query query) implements Definition {}

    record InsertSelect(Name target, Map<String, String> properties, Query query) implements Definition {}

    record Alter(Name name, boolean isTable, List<Field> added) implements Definition {}

    record Drop(Name name, boolean isTable, boolean ifExists, boolean deleteTopic) implements Definition {}

    record CreateType(Name name, SqlType type, boolean ifNotExists) implements Definition {}

    record DropType(Name name, boolean ifExists) implements Definition {}

    /** @param query empty for {@code ALL} */
    record Control(Action action, Optional<String> query) implements Definition {
        public enum Action {
            PAUSE,
            RESUME,
            TERMINATE
        }
    }

    /**
     * {@code REASSIGN OWNED} and {@code ALTER ... OWNER TO}. Users are principals, such as {@code User:alice}.
     *
     * @param name of the stream, table or query, or the user whose objects are meant
     */
    record ChangeOwner(Scope scope, String name, String owner) implements Statement {
        public enum Scope {
            STREAM,
            TABLE,
            QUERY,
            USER
        }
    }

    /** @param columns empty for all */
    record InsertValues(Name target, List<Name> columns, List<List<Expression>> rows) implements Statement {}

    record Select(Query query) implements Statement {}

    /** @param side {@code SOURCE} or {@code SINK}, for connectors */
    record Show(Subject subject, boolean all, boolean extended, Optional<String> side) implements Statement {
        public enum Subject {
            STREAMS,
            TABLES,
            QUERIES,
            TOPICS,
            TYPES,
            FUNCTIONS,
            PROPERTIES,
            VARIABLES,
            CONNECTORS,
            PLUGINS
        }
    }

    record Describe(Name name, boolean extended) implements Statement {}

    record DescribeFunction(String name) implements Statement {}

    record ExplainQuery(String id) implements Statement {}

    record Explain(Statement statement) implements Statement {}

    /** @param value empty for {@code UNSET} */
    record SetSetting(String name, Optional<String> value) implements Statement {}

    /** @param value empty for {@code UNDEFINE} */
    record SetVariable(String name, Optional<String> value) implements Statement {}

    /** @param interval 2 prints every second record */
    record Print(String topic, boolean fromBeginning, long interval, OptionalLong limit) implements Statement {}

    record AssertTopic(String topic, boolean exists, Map<String, String> properties, OptionalLong timeoutMs)
            implements Statement {}

    record AssertSchema(Optional<String> subject, OptionalLong id, boolean exists, OptionalLong timeoutMs)
            implements Statement {}

    /** @param settings with their names as written */
    record CreateConnector(String name, boolean isSource, boolean ifNotExists, Map<String, String> settings)
            implements Statement {}

    record DropConnector(String name, boolean ifExists) implements Statement {}

    record DescribeConnector(String name) implements Statement {}
}
