/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.connectors.Settings;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetsTest {
    private static final TopicPartition PARTITION = new TopicPartition("shop", 0);

    private final Offsets offsets =
            new Offsets(new Settings(JdbcSinkConnector.definition(), Map.of("name", "copy", Settings.URL, "unused")));
    private final List<SinkRecord> records = List.of(record(5), record(6));
    private final List<String> updates = new ArrayList<>();

    @BeforeEach
    void openAtOffsetFive() throws SQLException {
        offsets.open(databaseAt(5L), List.of(PARTITION));
    }

    @ParameterizedTest
    @CsvSource({"6, 1", "7, 2"})
    void whatAnotherTaskHasWrittenIsSkipped(long stored, int skipped) throws SQLException {
        offsets.reload(databaseAt(stored), records);

        assertThat(offsets.unwritten(records)).isEqualTo(records.subList(skipped, 2));
    }

    @Test
    void aRestoredDatabaseFailsTheTaskInsteadOfLeavingAGap() {
        assertThatThrownBy(() -> offsets.reload(databaseAt(4L), records)).hasMessageContaining("has gone back");
        assertThatThrownBy(() -> offsets.reload(databaseAt(null), records)).hasMessageContaining("has gone back");
    }

    @Test
    void anUpdateWithoutEffectIsNotRepeatedForever() {
        assertThatThrownBy(() -> offsets.reload(databaseAt(5L), records)).hasMessageContaining("has no effect");
    }

    @Test
    void anAlteredOffsetReplacesTheStoredOne() throws SQLException {
        offsets.alter(databaseAt(5L), Map.of(PARTITION, 2L));

        assertThat(updates)
                .singleElement()
                .asString()
                .endsWith("SET next_offset = EXCLUDED.next_offset [copy, shop, 0, 2]");
    }

    @Test
    void aResetThatNamesNoPartitionDeletesTheStoredOnes() throws SQLException {
        offsets.alter(databaseAt(5L), Map.of());

        assertThat(updates).singleElement().asString().startsWith("DELETE").endsWith("[copy, shop, 0]");
    }

    private static SinkRecord record(long offset) {
        return new SinkRecord("shop", 0, null, null, null, null, offset);
    }

    /** With null, the table has no row for the partition. */
    private Database databaseAt(Long offset) {
        Connection connection = stub(
                Connection.class,
                (method, arguments) ->
                        method.equals("prepareStatement") ? statement((String) arguments[0], offset) : null);
        return new Database(connection, new PostgresDialect());
    }

    private PreparedStatement statement(String sql, Long offset) {
        var parameters = new TreeMap<Integer, Object>();
        return stub(PreparedStatement.class, (method, arguments) -> switch (method) {
            case "setString", "setInt", "setLong" -> parameters.put((Integer) arguments[0], arguments[1]);
            case "executeQuery" ->
                sql.contains("FROM sluice_offsets")
                        ? result(offset == null ? List.of() : List.of("shop", 0, offset))
                        : result(List.of("connector", "text", true, false));
            case "executeUpdate" -> {
                updates.add(sql + " " + parameters.values());
                yield 1;
            }
            default -> null;
        });
    }

    private static ResultSet result(List<Object> row) {
        Iterator<Boolean> hasRow = List.of(!row.isEmpty(), false).iterator();
        return stub(ResultSet.class, (method, arguments) -> switch (method) {
            case "next" -> hasRow.next();
            case "close" -> null;
            default -> row.get((Integer) arguments[0] - 1);
        });
    }

    private static <T> T stub(Class<T> type, BiFunction<String, Object[], Object> results) {
        return type.cast(Proxy.newProxyInstance(
                OffsetsTest.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> results.apply(method.getName(), arguments)));
    }
}
