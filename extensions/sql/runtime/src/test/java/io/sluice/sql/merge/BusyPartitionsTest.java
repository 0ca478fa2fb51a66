/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.source.Key;
import io.sluice.sql.source.SourceRow;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulation's producers come to an end. Here one partition keeps getting rows, and must not hold up another for good. */
class BusyPartitionsTest {
    private static final long TIME = 1_000_000;

    private final Merge merge = new Merge(new Waits(250, 1_000, true));
    private long now = 1_000 * TIME;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void olderRowsHoldUpAnotherPartitionOnlyIfTheOrderIsNeeded(boolean needed) {
        merge.needOrder(needed);

        assertThat(passesBeside(queue(false, 5), Order.PRODUCED, 0)).isEqualTo(!needed);
        assertThat(merge.heldFor(5_000).isPresent()).isEqualTo(needed);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void aStreamPassesATableThatIsWrittenAllTheTime(int inOpenTransactions) {
        assertThat(passesBeside(queue(true, 2 * TIME), Order.UNORDERED, inOpenTransactions))
                .isTrue();
    }

    @Test
    void theRowsOfATablePassABusyStreamInTheirOwnOrder() {
        PartitionQueue stream = queue(false, 5);
        PartitionQueue newer = queue(true, 2 * TIME);
        PartitionQueue older = queue(true, TIME);
        queue(false, TIME);
        List<Long> passed = new ArrayList<>();

        add(newer, 0);
        for (int i = 0; i < 100; i++) {
            now += 100;
            add(stream, i);
            if (i == 5) {
                add(older, 0);
            }
            merge.queues().forEach(queue -> queue.endsAt(new End(queue.fetched(), now, End.Writers.NONE), now));
            for (merge.refresh(); merge.peek() != null; merge.remove()) {
                passed.add(merge.peek().time());
            }
        }

        assertThat(passed).filteredOn(time -> time >= TIME).containsExactly(TIME, 2 * TIME);
    }

    @Test
    void unreadableRowsHoldNoWatermarkBack() {
        passesBeside(queue(false, -1), Order.PRODUCED, 0);

        assertThat(new Watermarks(merge, -1, -1).advance(now).closed()).isEqualTo(TIME);
    }

    @Test
    void aStreamPassesATableThatKeepsGettingDeletions() {
        PartitionQueue deletions = queue(new PartitionQueue.Reader(
                0, true, record -> new SourceRow(record, Key.of(new Object[] {"k"}), null, now, null, false, -1)));

        assertThat(passesBeside(deletions, Order.PRODUCED, 0)).isTrue();
    }

    private PartitionQueue queue(boolean isTable, long time) {
        return queue(new PartitionQueue.Reader(0, isTable, record -> Simulation.row(record, time)));
    }

    private PartitionQueue queue(PartitionQueue.Reader reader) {
        PartitionQueue queue =
                new PartitionQueue(new TopicPartition("t", merge.queues().size()), reader, 0, -1, now);
        queue.fetchedAll(true);
        merge.add(queue);
        return queue;
    }

    /** Whether one row passes within ten seconds, beside the busy partition and an empty one. */
    private boolean passesBeside(PartitionQueue busy, Order order, int inOpenTransactions) {
        PartitionQueue single = queue(false, TIME);
        PartitionQueue empty = queue(false, TIME);
        add(single, 0);
        for (int i = 0; i < 100; i++) {
            now += 100;
            add(busy, i);
            busy.endsAt(new End(i + 1L + inOpenTransactions, now, new End.Writers(order, now, -1)), now);
            single.endsAt(new End(1, now, End.Writers.NONE), now);
            empty.endsAt(new End(0, now, End.Writers.NONE), now);
            merge.refresh();
            while (merge.peek() != null) {
                merge.remove();
            }
        }
        return single.offset() == 1;
    }

    private void add(PartitionQueue queue, long offset) {
        queue.add(List.of(new ConsumerRecord<>("t", 0, offset, null, null)), offset + 1, now);
    }
}
