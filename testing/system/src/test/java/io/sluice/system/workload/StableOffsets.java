/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Finds hanging transactions: they keep the last stable offset of a partition below its high watermark. */
final class StableOffsets {
    private StableOffsets() {}

    /**
     * Waits until the last stable offset of each partition has reached the high watermark that the partition has now. Under load the two may never be
     * equal at the same moment.
     */
    static void awaitCaughtUp(Admin admin, List<String> topics) {
        Map<TopicPartition, Long> highWatermarks = await("high watermarks")
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(ExecutionException.class)
                .until(
                        () -> ends(admin, partitions(admin, topics), IsolationLevel.READ_UNCOMMITTED),
                        ends -> !ends.isEmpty());
        await("last stable offsets catch up")
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(ExecutionException.class)
                .untilAsserted(() -> ends(admin, highWatermarks.keySet(), IsolationLevel.READ_COMMITTED)
                        .forEach((partition, stable) -> assertThat(stable)
                                .as("last stable offset of %s", partition)
                                .isGreaterThanOrEqualTo(highWatermarks.get(partition))));
    }

    private static List<TopicPartition> partitions(Admin admin, List<String> topics)
            throws ExecutionException, InterruptedException {
        return admin.describeTopics(topics).allTopicNames().get().values().stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(info -> new TopicPartition(topic.name(), info.partition())))
                .toList();
    }

    /** The last stable offsets or the high watermarks, depending on the isolation level. */
    static Map<TopicPartition, Long> ends(Admin admin, Collection<TopicPartition> partitions, IsolationLevel isolation)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        partitions.forEach(partition -> latest.put(partition, OffsetSpec.latest()));
        Map<TopicPartition, Long> ends = new HashMap<>();
        admin.listOffsets(latest, new ListOffsetsOptions(isolation))
                .all()
                .get()
                .forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }
}
