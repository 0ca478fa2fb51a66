/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.log.batch.Record;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class LockedRecordsTest {
    private static DecodedBatch batch(long from, long to, LongPredicate exists, int bytes) {
        return new DecodedBatch(
                from,
                to,
                LongStream.range(from, to)
                        .filter(exists)
                        .mapToObj(offset -> new Record(offset, 0, null, null, List.of()))
                        .toList(),
                bytes);
    }

    @Property(tries = 300)
    void everyAcquiredOffsetIsARecordOrAGap(@ForAll long seed, @ForAll long existing, @ForAll boolean accept) {
        Random random = new Random(seed);
        LongPredicate exists = offset -> (existing >> offset & 1) == 1;
        List<AcquiredRange> ranges = new ArrayList<>();
        Map<Long, String> expected = new TreeMap<>();
        for (long first = random.nextInt(5); first < 50; ) {
            var range = new AcquiredRange(first, first + random.nextInt(10), 1 + random.nextInt(3));
            ranges.add(range);
            LongStream.rangeClosed(first, range.last())
                    .forEach(offset -> expected.put(
                            offset, exists.test(offset) ? range.deliveryCount() + (accept ? "ACCEPT" : "") : "GAP"));
            first = range.last() + 1 + random.nextInt(10);
        }

        var locked = new LockedRecords(ranges, accept, _ -> true);
        while (!locked.isComplete()) {
            long from = locked.nextOffset() / 7 * 7;
            locked.add(batch(from, from + 7, exists, 1));
        }

        Map<Long, String> found = new TreeMap<>();
        for (int i = 0; i < locked.records.size(); i++) {
            found.merge(locked.records.get(i).offset(), locked.counts.get(i).toString(), String::concat);
        }
        locked.settled.forEach(range -> LongStream.rangeClosed(range.first(), range.last())
                .forEach(offset -> found.merge(offset, range.type().name(), String::concat)));
        assertThat(found).isEqualTo(expected);
    }

    @Test
    void whatDoesNotFitIntoMemoryIsReturnedWithoutADelivery() {
        var locked =
                new LockedRecords(List.of(new AcquiredRange(0, 9, 1), new AcquiredRange(12, 13, 2)), false, _ -> true);

        locked.add(batch(0, 2, offset -> true, LockedRecords.MAX_DECODED_BYTES));

        assertThat(locked.records).hasSize(2);
        assertThat(locked.overflow).containsExactly(new AcquiredRange(2, 9, 1), new AcquiredRange(12, 13, 2));
        assertThat(locked.settled).isEmpty();
    }
}
