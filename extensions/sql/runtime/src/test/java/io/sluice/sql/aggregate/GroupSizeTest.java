/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.Limits;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.run.Counters;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A group's state must fit into one record. Here it has room for two values. */
class GroupSizeTest {
    private static final String A = "a".repeat(30);
    private static final String B = "b".repeat(30);
    private static final String C = "c".repeat(30);

    private final Counters counters = new Counters();
    private final Evaluation evaluation =
            new Evaluation(new Limits(Map.of("sluice.sql.row.bytes.max", "100")), counters);
    private String argument;
    private final Input input = new Input("F", SqlType.STRING, row -> argument);

    @Test
    void aFullListLeavesAValueOutUntilAnotherIsRemoved() {
        Accumulator list = new Collect(input, Collect.Keep.FIRST, 10, false, false);

        Object full = list.add(List.of(A, B), row(C));
        assertThat(list.result(full)).isEqualTo(List.of(A, B));

        assertThat(list.result(list.add(list.remove(full, row(A)), row(C)))).isEqualTo(List.of(B, C));
        assertThat(counters.counts().errors()).isEqualTo(1);
    }

    @Test
    void theOldestValueMakesRoomOnlyForOneThatFits() {
        Accumulator latest = new Collect(input, Collect.Keep.LAST, 2, false, false);

        assertThat(latest.result(latest.add(List.of(A, B), row(C)))).isEqualTo(List.of(B, C));
        assertThat(latest.result(latest.add(List.of(A, B), row(C.repeat(3))))).isEqualTo(List.of(A, B));
    }

    @Test
    void aFullHistogramCountsOnlyItsValuesUntilOneIsRemoved() {
        Accumulator histogram = Multiset.histogram(input);

        Object full = histogram.add(histogram.add(Map.of(A, 1L, B, 1L), row(C)), row(B));
        assertThat(histogram.result(full)).isEqualTo(Map.of(A, 1L, B, 2L));

        assertThat(histogram.result(histogram.add(histogram.remove(full, row(A)), row(C))))
                .isEqualTo(Map.of(B, 2L, C, 1L));
        assertThat(counters.counts().errors()).isEqualTo(1);
    }

    private Evaluation row(String value) {
        argument = value;
        return evaluation.start(new Object[0]);
    }
}
