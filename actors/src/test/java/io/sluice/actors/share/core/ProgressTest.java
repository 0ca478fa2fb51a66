/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class ProgressTest {
    private static final int OFFSETS = 40;

    @Property(tries = 300)
    void eachOffsetHasItsMostAdvancedStateInAnyOrderOfWrites(@ForAll long seed) {
        Random random = new Random(seed);
        Progress progress = new Progress();
        NavigableMap<Long, StateRange> model = new TreeMap<>();
        Comparator<StateRange> order = Comparator.comparing(StateRange::state)
                .thenComparingInt(StateRange::deliveryCount)
                .thenComparingLong(StateRange::dueMs);
        long start = 0;

        for (int i = 0; i < 25; i++) {
            int first = random.nextInt(OFFSETS);
            StateRange range = new StateRange(
                    first,
                    first + random.nextInt(8),
                    DeliveryState.of(random.nextInt(5)),
                    random.nextInt(3),
                    random.nextInt(3));
            progress.merge(0, List.of(range));
            singles(range).forEach(one -> model.merge(one.first(), one, (a, b) -> order.compare(a, b) < 0 ? b : a));
        }

        while (model.containsKey(start) && model.get(start).state().isFinished()) {
            start++;
        }
        assertThat(progress.startOffset()).isEqualTo(start);
        assertThat(progress.ranges(0, Integer.MAX_VALUE).stream().flatMap(ProgressTest::singles))
                .containsExactlyElementsOf(model.tailMap(start).values());
        long logStart = random.nextInt(OFFSETS);
        Collection<StateRange> left = model.tailMap(Math.max(start, logStart)).values();
        long finished = left.stream().filter(one -> one.state().isFinished()).count();
        assertThat(progress.summary(logStart))
                .isEqualTo(new Progress.Summary(Math.max(start, logStart), finished, left.size() - finished));
    }

    private static Stream<StateRange> singles(StateRange range) {
        return LongStream.rangeClosed(range.first(), range.last())
                .mapToObj(
                        offset -> new StateRange(offset, offset, range.state(), range.deliveryCount(), range.dueMs()));
    }
}
