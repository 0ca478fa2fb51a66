/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Finds partitions whose uploads or evictions have stopped. */
final class TieredOffsets {
    private TieredOffsets() {}

    /** Waits until each tiered end has reached the position that a reader has now, and no local log starts at 0. The producers must still run. */
    static void awaitEvicted(Admin admin, List<TopicPartition> partitions, RecordingReader reader, Duration within) {
        Map<TopicPartition, Long> read = partitions.stream().collect(Collectors.toMap(one -> one, reader::position));
        await("uploads and evictions")
                .atMost(within)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(ExecutionException.class)
                .untilAsserted(() -> {
                    var tiered = list(admin, partitions, OffsetSpec.latestTiered());
                    var local = list(admin, partitions, OffsetSpec.earliestLocal());
                    for (TopicPartition partition : partitions) {
                        assertThat(tiered.get(partition).offset() + 1)
                                .as("tiered end of %s", partition)
                                .isGreaterThanOrEqualTo(read.get(partition));
                        assertThat(local.get(partition).offset())
                                .as("local start of %s", partition)
                                .isPositive();
                    }
                });
    }

    private static Map<TopicPartition, ListOffsetsResult.ListOffsetsResultInfo> list(
            Admin admin, List<TopicPartition> partitions, OffsetSpec which)
            throws ExecutionException, InterruptedException {
        return admin.listOffsets(partitions.stream().collect(Collectors.toMap(one -> one, one -> which)))
                .all()
                .get();
    }
}
