/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.document;

import static io.sluice.connectors.Records.envelope;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.connectors.Change;
import io.sluice.connectors.redelivery.Row;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LargeValuesTest {
    private static final String PARTIAL = "{'a':'__debezium_unavailable_value'}";

    private final LargeValues large = new LargeValues(
            change -> new Row("stock", change.id().toString(), null), change -> Map.of("a", "stored", "dropped", 1));

    @Test
    void theBatchIsNewerThanTheTarget() {
        complete("u", "1", "{'a':'new'}");

        assertThat(complete("u", "1", PARTIAL).row()).isEqualTo(Map.of("a", "new"));
        assertThat(complete("u", "2", PARTIAL).row()).isEqualTo(Map.of("a", "stored"));
    }

    @Test
    void aDeletedRowAndANewKeyGetNoValue() {
        complete("d", "1", null);

        assertThat(complete("u", "1", PARTIAL).unavailable()).containsExactly("a");
        assertThat(complete("c", "2", PARTIAL).unavailable()).containsExactly("a");
    }

    private Change complete(String operation, String key, String row) {
        return large.complete(envelope("postgresql", operation, key, row));
    }
}
