/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.sql.Limits;
import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Drop;
import io.sluice.sql.merge.Merge;
import io.sluice.sql.merge.PartitionQueue;
import io.sluice.sql.merge.Waits;
import io.sluice.sql.run.Counters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A query never passes over records of a truncated or re-created source without saying so. */
class FetcherTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final Uuid OLD = new Uuid(1, 1);
    private static final Uuid NEW = new Uuid(2, 2);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
    private final Counters problems = new Counters();
    private final Merge merge = new Merge(new Waits(0, 0, false));
    private Uuid topicId = OLD;
    private ClusterResourceListener metadata;
    private final Fetcher fetcher = new Fetcher(
            DeletedRecords.SKIP_AT_START,
            Limits.DEFAULT,
            this::describe,
            keys -> {
                metadata = (ClusterResourceListener) keys;
                return consumer;
            },
            merge,
            Map.of("orders", new PartitionQueue.Reader(0, false, record -> null)),
            problems);

    private List<TopicDescription> describe() {
        TopicPartitionInfo partition = new TopicPartitionInfo(0, null, List.of(), List.of());
        return List.of(new TopicDescription("orders", false, List.of(partition), Set.of(), topicId));
    }

    private void resumeAt(long offset) {
        fetcher.follow(describe(), Map.of(PARTITION, new OffsetAndMetadata(offset, OLD + " 99")), 0);
    }

    private void fetchOutsideLogThatStartsAt(long start) {
        consumer.updateBeginningOffsets(Map.of(PARTITION, start));
        consumer.setPollException(new OffsetOutOfRangeException(Map.of(PARTITION, consumer.position(PARTITION))));
        fetcher.fetch(Duration.ZERO, () -> 0);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "6, false"})
    void anEmptyQueueHasCaughtUpOnlyAtTheEndOfItsPartition(long end, boolean hasCaughtUp) {
        resumeAt(5);
        consumer.updateEndOffsets(Map.of(PARTITION, end));

        fetcher.fetch(Duration.ZERO, () -> 0);

        assertThat(merge.hasCaughtUp()).isEqualTo(hasCaughtUp);
    }

    @Test
    void deletedRecordsAreCountedAndSkipped() {
        resumeAt(5);

        fetchOutsideLogThatStartsAt(8);

        assertThat(problems.counts().dropped()).isEqualTo(Map.of(Drop.RETENTION.label(), 3L));
        assertThat(consumer.position(PARTITION)).isEqualTo(8);
        assertThat(fetcher.offsets()).containsEntry(PARTITION, new OffsetAndMetadata(8, OLD + " 99"));
    }

    @Test
    void recordsThatAreDeletedAfterItHasBegunStopTheQuery() {
        resumeAt(5);
        consumer.addRecord(new ConsumerRecord<>("orders", 0, 5, null, null));
        fetcher.fetch(Duration.ZERO, () -> 0);

        assertThatThrownBy(() -> fetchOutsideLogThatStartsAt(8))
                .isInstanceOf(OvertakenException.class)
                .hasMessageContaining("6 to 7 of orders-0");
    }

    @Test
    void aSourceThatHasLostItsEndStopsTheQuery() {
        resumeAt(5);

        assertThatThrownBy(() -> fetchOutsideLogThatStartsAt(0))
                .isInstanceOf(SqlException.class)
                .hasMessageContaining("orders-0 ends before the offset 5");
    }

    @Test
    void aShorterTopicOfTheSameNameStopsTheQuery() {
        resumeAt(5);
        topicId = NEW;

        assertThatThrownBy(() -> fetchOutsideLogThatStartsAt(0)).hasMessageContaining("deleted and created again");
    }

    @Test
    void aLongerTopicOfTheSameNameIsNotReadFromItsMiddle() {
        resumeAt(5);
        topicId = NEW;
        metadata.onUpdate(new ClusterResource("cluster"));
        consumer.addRecord(new ConsumerRecord<>("orders", 0, 5, null, new byte[1]));

        assertThatThrownBy(() -> fetcher.fetch(Duration.ZERO, () -> 0))
                .isInstanceOf(SqlException.class)
                .hasMessageContaining("deleted and created again");
    }

    @Test
    void aTopicThatWasCreatedAgainDuringAPauseIsReadFromItsStart() {
        topicId = NEW;

        resumeAt(5);

        assertThat(consumer.position(PARTITION)).isZero();
        assertThat(fetcher.offsets()).containsEntry(PARTITION, new OffsetAndMetadata(0, NEW + " -1"));
    }
}
