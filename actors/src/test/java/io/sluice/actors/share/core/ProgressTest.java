/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import static org.assertj.core.api.Assertions.assertThat;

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
        Comparator<StateRange> order = Comparator.comparingInt(StateRange::redrives)
                .thenComparing(StateRange::state)
                .thenComparingInt(StateRange::deliveryCount)
                .thenComparingLong(StateRange::dueMs);
        long start = 0;

        for (int i = 0; i < 25; i++) {
            int first = random.nextInt(OFFSETS);
            StateRange range = new StateRange(
                    first,
                    first + random.nextInt(8),
                    DeliveryState.of(random.nextInt(5)),
                    1 + random.nextInt(3),
                    random.nextInt(3),
                    Math.max(0, random.nextInt(8) - 5));
            progress.merge(0, List.of(range));
            singles(range)
                    .map(ProgressTest::asStored)
                    .forEach(one -> model.merge(one.first(), one, (a, b) -> order.compare(a, b) < 0 ? b : a));
        }

        while (model.containsKey(start) && isPassed(model.get(start))) {
            start++;
        }
        assertThat(progress.startOffset()).isEqualTo(start);
        long passed = start;
        model.values().removeIf(one -> one.first() < passed && one.redrives() == 0);
        assertThat(progress.ranges(0, Integer.MAX_VALUE).stream().flatMap(ProgressTest::singles))
                .containsExactlyElementsOf(model.values());
        long logStart = random.nextInt(OFFSETS);
        long from = Math.max(start, logStart);
        List<StateRange> unfinished = model.tailMap(logStart).values().stream()
                .filter(one -> !one.state().isFinished())
                .toList();
        assertThat(progress.summary(logStart))
                .isEqualTo(new Progress.Summary(
                        from,
                        model.tailMap(from).values().stream()
                                .filter(ProgressTest::isPassed)
                                .count(),
                        unfinished.size(),
                        unfinished.stream().filter(one -> one.redrives() > 0).count(),
                        unfinished.isEmpty()
                                ? from
                                : Math.min(from, unfinished.get(0).first())));
    }

    private static boolean isPassed(StateRange one) {
        return one.state().isFinished() || one.redrives() > 0;
    }

    private static StateRange asStored(StateRange one) {
        return one.redrives() > 0 && one.state().isFinished()
                ? new StateRange(one.first(), one.last(), DeliveryState.ARCHIVED, 0, 0, one.redrives())
                : one;
    }

    private static Stream<StateRange> singles(StateRange range) {
        return LongStream.rangeClosed(range.first(), range.last())
                .mapToObj(offset -> new StateRange(
                        offset, offset, range.state(), range.deliveryCount(), range.dueMs(), range.redrives()));
    }
}
