/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
    private final List<Long> written = new ArrayList<>();
    private Progress progress;

    @BeforeEach
    void assign() {
        consumer.assign(List.of(ORDERS));
        deleteBefore(0);
        open(Map.of());
    }

    @Test
    void aRunningTaskFailsAtAGapThatWasDeletedAndCommitsNothing() {
        poll(2, 0, 1);

        deleteBefore(7);

        assertThatThrownBy(() -> poll(8, 7)).hasMessageStartingWith("The offsets 2 to 6 of orders-0 were deleted");
        assertThat(written).containsExactly(0L, 1L);
        assertThat(commit(2)).isEmpty();
    }

    @Test
    void aTaskFailsAtItsStartAlsoIfNoRecordIsLeft() {
        poll(2, 0, 1);
        commit(2);

        deleteBefore(7);
        open(Map.of());

        assertThatThrownBy(() -> poll(2)).hasMessageStartingWith("The offsets 2 to 6");
    }

    @Test
    void aTaskThatGoesBackToDeletedRecordsFails() {
        poll(4, 2, 3);
        commit(4);

        deleteBefore(4);
        open(Map.of(ORDERS, 2L));

        assertThatThrownBy(() -> poll(2)).hasMessageStartingWith("The offsets 2 to 3");
    }

    @Test
    void aDeletedMarkerIsNoLossAlsoAfterARestart() {
        poll(3, 0, 1);
        commit(2);

        deleteBefore(3);
        open(Map.of(ORDERS, 2L));
        poll(2);
        poll(4, 3);

        assertThat(written).containsExactly(0L, 1L, 3L);
    }

    @Test
    void aNewSinkBeginsWithWhatIsLeftAndPassesTheGapsOfCompaction() {
        deleteBefore(5);

        poll(6, 5);
        poll(10, 9);

        assertThat(written).containsExactly(5L, 9L);
    }

    private void open(Map<TopicPartition, Long> chosen) {
        progress = new Progress(consumer);
        progress.open(List.of(ORDERS), chosen);
    }

    private void deleteBefore(long start) {
        consumer.updateBeginningOffsets(Map.of(ORDERS, start));
    }

    private void poll(long position, long... offsets) {
        consumer.seek(ORDERS, position);
        progress.deliver(
                LongStream.of(offsets)
                        .mapToObj(offset -> new SinkRecord("orders", 0, null, null, null, "value", offset))
                        .toList(),
                records -> records.forEach(record -> written.add(record.kafkaOffset())));
    }

    private Map<TopicPartition, OffsetAndMetadata> commit(long offset) {
        Map<TopicPartition, OffsetAndMetadata> delivered = Map.of(ORDERS, new OffsetAndMetadata(offset));
        Map<TopicPartition, OffsetAndMetadata> commits = progress.toCommit(delivered, delivered);
        consumer.commitSync(commits);
        return commits;
    }
}
