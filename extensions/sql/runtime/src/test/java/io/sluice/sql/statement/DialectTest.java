/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.topology.LiveRow;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.util.List;
import org.junit.jupiter.api.Test;

class DialectTest {
    private final Dialect dialect = new Dialect(true, true, Limits.DEFAULT);
    private final ArrayNode row = JsonNodeFactory.instance.arrayNode();

    @Test
    void integersThatJavaScriptWouldRoundAreStrings() {
        Object[] values = {List.of(9007199254740992L, 9007199254740993L, -9007199254740993L)};

        assertThat(dialect.values(values, List.of(Field.of("n", SqlType.array(SqlType.BIGINT)))))
                .hasToString("[[9007199254740992,\"9007199254740993\",\"-9007199254740993\"]]");
    }

    @Test
    void aDeletedRowIsMarked() {
        LiveRow deleted = new LiveRow(new byte[] {1}, new Object[] {"pen"}, true);

        assertThat(new String(dialect.row(deleted, List.of(Field.of("k", SqlType.STRING))), UTF_8))
                .isEqualTo("{\"values\":[\"pen\"],\"key\":\"AQ==\",\"deleted\":true}");
    }

    @Test
    void columnsWithOneSpellingKeepDifferentNames() {
        List<Field> columns = List.of(new Field(Name.unquoted("a"), SqlType.STRING), Field.of("a", SqlType.STRING));

        assertThat(dialect.spelled(columns)).map(column -> column.name().text()).containsExactly("A", "a");
    }

    @Test
    void aRowMayHaveFourTimesItsLimitAsText() {
        row.add("x".repeat((4 << 20) - 4));

        assertThat(dialect.rowBytes(row)).hasSize(4 << 20);
        assertThatThrownBy(() -> dialect.rowBytes(row.add(1))).isInstanceOf(RowException.class);
    }

    @Test
    void aLongNameInEachElementIsRefusedBeforeItFillsTheHeap() {
        String name = "n".repeat(100_000);
        for (int i = 0; i < 100_000; i++) {
            row.addObject().put(name, i);
        }

        assertThatThrownBy(() -> dialect.rowBytes(row)).hasMessageContaining("sluice.sql.row.bytes.max");
    }
}
