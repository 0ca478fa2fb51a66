/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class BuffersTest {
    private static final TopicPartition FIRST = new TopicPartition("t", 0);
    private static final long INTERVAL_MS = 60_000;
    private static final long BYTES_MAX = 50_000;

    private final MemoryStore store = new MemoryStore();
    private String topicId = "first";
    private long nowMs;
    private long requestMs;

    @Test
    void theRecordsOfAQuietTopicAreStoredByHourAfterTheInterval() throws IOException {
        Buffers buffers = started(1);
        buffers.add(FIRST, StoredLines.line(7, 25));
        nowMs += INTERVAL_MS - 1;
        buffers.add(FIRST, StoredLines.line(8, 0));
        buffers.add(FIRST, StoredLines.line(9, 25));
        buffers.flush();
        assertThat(StoredLines.offsets(store)).isEmpty();

        nowMs++;
        buffers.flush();

        assertThat(StoredLines.byFile(store))
                .isEqualTo(Map.of(
                        "t/dt=1970-01-01/hour=00/0-00000000000000000008.jsonl.gz", List.of(8L),
                        "t/dt=1970-01-02/hour=01/0-00000000000000000007.jsonl.gz", List.of(7L, 9L)));
    }

    @Test
    void manyPartitionsShareOneLimit() throws IOException {
        Buffers buffers = started(2_000);

        for (int partition = 0; partition < 2_000; partition++) {
            buffers.add(new TopicPartition("t", partition), StoredLines.line(0, 0));
            buffers.flush();
        }

        long waiting = 2_000L - StoredLines.offsets(store).size();
        assertThat(waiting).isEqualTo(BYTES_MAX / StoredLines.line(0, 0).heapBytes());
    }

    @Test
    void aTaskWithASlowStoreReturnsToItsConsumerBetweenPartitions() throws IOException {
        requestMs = 100;

        Buffers buffers = started(2_000);

        assertThat(store.keys()).hasSizeBetween(1, 10);
        assertThat(buffers.untilDueMs()).isNotPositive();
    }

    @Test
    void scatteredTimestampsTakeSeveralCommits() throws IOException {
        Buffers buffers = started(1);
        List<Long> offsets = LongStream.rangeClosed(0, PartitionFiles.FILES_PER_COMMIT_MAX)
                .boxed()
                .toList();
        offsets.forEach(offset -> buffers.add(FIRST, StoredLines.line(offset, offset)));

        flushLater(buffers);

        assertThat(StoredLines.offsets(store)).isEqualTo(offsets);
    }

    @Test
    void aTaskThatIsBehindTheFilesSkipsToTheirLastRecord() throws IOException {
        new PartitionFiles(store, FIRST, topicId).commit(List.of(StoredLines.line(1_000, 0)));
        Buffers buffers = started(1);
        buffers.add(FIRST, StoredLines.line(0, 0));

        assertThat(flushLater(buffers)).isEqualTo(Map.of(FIRST, 1_000L));
    }

    @Test
    void aRevokedPartitionCommitsNoOffset() throws IOException {
        Buffers buffers = started(1);
        buffers.add(FIRST, StoredLines.line(0, 0));

        buffers.close(List.of(FIRST));

        assertThat(buffers.committable(Map.of(FIRST, new OffsetAndMetadata(1)))).isEmpty();
    }

    @Test
    void aTopicThatWasCreatedAgainFailsBusyIdleAndNewTasks() throws IOException {
        Buffers busy = started(1);
        Buffers idle = started(1);
        LongStream.range(0, 1_000).forEach(offset -> busy.add(FIRST, StoredLines.line(offset, 0)));

        topicId = "second";

        assertThatThrownBy(busy::flush).hasMessageContaining("t was created again");
        assertThatThrownBy(() -> flushLater(idle)).hasMessageContaining("t was created again");
        assertThatThrownBy(() -> started(1)).hasMessageContainingAll("t was created again", "move t/ out of");
        assertThat(StoredLines.offsets(store)).isEmpty();
    }

    @Test
    void offsetsThatGoBackFailTheTaskAndItsSuccessors() throws IOException {
        Buffers buffers = started(1);
        buffers.add(FIRST, StoredLines.line(5, 0));
        flushLater(buffers);

        assertThatThrownBy(() -> buffers.add(FIRST, StoredLines.line(0, 0))).hasMessageContaining("t-0 went back");
        assertThatThrownBy(() -> started(1)).hasMessageContaining("t-0 went back");
    }

    @Test
    void aDamagedCheckpointFailsTheTask() throws IOException {
        store.replace("t/_checkpoint-0", UTF_8.encode("{}\n"), null);

        assertThatThrownBy(() -> started(1)).hasMessageStartingWith("t/_checkpoint-0 is damaged");
    }

    private Map<TopicPartition, Long> flushLater(Buffers buffers) throws IOException {
        nowMs += INTERVAL_MS;
        return buffers.flush();
    }

    private Buffers started(int partitions) throws IOException {
        var slow = new FaultyStore(store, request -> {
            nowMs += requestMs;
            return request.run();
        });
        var buffers = new Buffers(slow, topics -> Map.of("t", topicId), () -> nowMs, INTERVAL_MS, BYTES_MAX);
        buffers.open(IntStream.range(0, partitions)
                .mapToObj(at -> new TopicPartition("t", at))
                .toList());
        buffers.flush();
        return buffers;
    }
}
