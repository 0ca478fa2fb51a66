/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.sluice.sql.Limits;
import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.run.Counters;
import io.sluice.sql.type.SqlType;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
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
    void aFullListStopsItsQueryUnlessAValueIsRemovedFirst() {
        Accumulator list = new Collect(input, Collect.Keep.FIRST, 10, false, false);

        assertStops(() -> list.add(List.of(A, B), row(C)));
        assertThat(list.result(list.add(list.remove(List.of(A, B), row(A)), row(C))))
                .isEqualTo(List.of(B, C));
    }

    @Test
    void theOldestValueMakesRoomOnlyForOneThatFits() {
        Accumulator latest = new Collect(input, Collect.Keep.LAST, 2, false, false);

        assertThat(latest.result(latest.add(List.of(A, B), row(C)))).isEqualTo(List.of(B, C));
        assertStops(() -> latest.add(List.of(A, B), row(C.repeat(3))));
    }

    @Test
    void aFullHistogramCountsItsValuesAndStopsAtAnother() {
        Accumulator histogram = Multiset.histogram(input);

        assertThat(histogram.result(histogram.add(Map.of(A, 1L, B, 1L), row(B))))
                .isEqualTo(Map.of(A, 1L, B, 2L));
        assertStops(() -> histogram.add(Map.of(A, 1L, B, 1L), row(C)));
    }

    @Test
    void aDistinctCountStopsRatherThanEstimate() {
        assertStops(() -> distinct(new DistinctHashes(input, false), ByteBuffer.allocate(0), 0, 13, evaluation));
    }

    @Test
    void aStoredDistinctCountStaysExactUnlessItIsAnEstimateAlready() {
        Evaluation roomy = new Evaluation(Limits.DEFAULT, counters);
        Accumulator stored = new DistinctHashes(input, true);
        Accumulator exact = new DistinctHashes(input, false);

        Object small = distinct(exact, distinct(stored, stored.initial(), 0, 2_499, roomy), 2_499, 4_000, roomy);
        assertThat(exact.result(exact.merge(small, distinct(exact, exact.initial(), 3_000, 5_000, roomy), roomy)))
                .isEqualTo(5_000L);
        assertThat(counters.counts().warnings()).isZero();

        Object large = distinct(exact, distinct(stored, stored.initial(), 0, 3_000, roomy), 3_000, 5_000, roomy);
        assertThat((long) exact.result(large)).isBetween(4_700L, 5_300L);
        assertThat(counters.counts().warnings()).isPositive();
    }

    private Object distinct(Accumulator count, Object before, int from, int to, Evaluation within) {
        Object state = before;
        for (int i = from; i < to; i++) {
            argument = Integer.toString(i);
            state = count.add(state, within);
        }
        return state;
    }

    private static void assertStops(ThrowingCallable growth) {
        assertThatExceptionOfType(SqlException.class)
                .isThrownBy(growth)
                .withMessageContaining("sluice.sql.row.bytes.max");
    }

    private Evaluation row(String value) {
        argument = value;
        return evaluation.start(new Object[0]);
    }
}
