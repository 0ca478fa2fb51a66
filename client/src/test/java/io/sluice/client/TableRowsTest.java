/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TableRowsTest {
    private final Random random = new Random(Seed.get());
    private final List<String> warnings = new ArrayList<>();
    private final TableRows rows = new TableRows(random::nextDouble, warning -> warnings.add(warning.code()));

    private static Record record(String key, int partition, long timestampMs) {
        return Record.of("orders", key, "pen").withPartition(partition).withTimestampMs(timestampMs);
    }

    @Test
    void keysThatArriveInOrderGiveTheSameAsATreeMapAndLeaveOldMapsAlone() {
        Map<String, Record> expected = new TreeMap<>();
        for (int i = 10_000; i < 50_000; i++) {
            expected.put("k" + i, record("k" + i, 0, i));
        }
        expected.values().forEach(rows::apply);
        Map<String, Record> before = rows.current();
        List<Record> all = List.copyOf(expected.values());

        all.stream().filter(record -> random.nextBoolean()).forEach(record -> {
            rows.apply(record.asRemoval());
            expected.remove(record.keyAsString());
        });

        assertThat(rows.current()).isEqualTo(expected);
        assertThat(List.copyOf(before.values())).isEqualTo(all);
    }

    @Test
    void ofAKeyInTwoPartitionsTheNewestRemainingRecordIsShownWithOneWarning() {
        Record newer = record("a", 0, 9);
        Record older = record("b", 0, 1);
        Record removed = record("b", 1, 9);

        List.of(newer, record("a", 1, 1), older, removed, removed.asRemoval()).forEach(rows::apply);

        assertThat(rows.current()).isEqualTo(Map.of("a", newer, "b", older));
        assertThat(warnings).containsExactly("DUPLICATE_KEY");
    }

    @Test
    void keysThatAreNotTextStayApart() {
        for (byte key : new byte[] {-1, -2, -1}) {
            rows.apply(Record.of("orders", new byte[] {key}, new byte[0]));
        }

        assertThat(rows.current()).containsOnlyKeys("/w==", "/g==");
        assertThat(warnings).isEmpty();
    }
}
