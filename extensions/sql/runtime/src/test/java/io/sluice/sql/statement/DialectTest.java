/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.sluice.sql.Limits;
import io.sluice.sql.type.RowException;
import org.junit.jupiter.api.Test;

class DialectTest {
    private final Dialect dialect = new Dialect(true, true, Limits.DEFAULT);
    private final ArrayNode row = JsonNodeFactory.instance.arrayNode();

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
