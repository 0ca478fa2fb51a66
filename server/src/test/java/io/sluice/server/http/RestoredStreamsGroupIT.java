/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static io.sluice.server.stored.SampleStreams.GROUP;
import static io.sluice.server.stored.SampleStreams.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Gauge;
import io.sluice.backup.tiered.MetadataBackup;
import io.sluice.backup.tiered.OffsetsBackup;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.server.stored.SampleStreams;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A streams group continues after both kinds of restore. */
@Tag("slow")
class RestoredStreamsGroupIT {
    private static final int RECORDS = 3;

    @TempDir
    Path folder;

    @Test
    void aBackupBringsBackMembersTasksAndLag() throws Exception {
        // Given
        try (SluiceBroker lost = start("lost", false)) {
            fill(lost, Map.of());
            BackupStore.backUp(lost, "nightly");
        }

        // When
        try (SluiceBroker restored = start("restored", true)) {
            // Then
            new SampleStreams(restored).assertComplete();
            assertProgress(restored);
        }
    }

    @Test
    void tieredTopicsBringBackOffsetsAndTheNumberOfStandbys() throws Exception {
        // Given
        try (SluiceBroker lost = start("lost", false)) {
            fill(lost, Map.of("remote.storage.enable", "true"));
            var node = lost.broker().node();
            var leader = node.leader(node.metadata().topic(SOURCE).orElseThrow().id(), 0);
            await("the upload").until(() -> leader.view().tier().endOffset() == RECORDS);
            for (String key : List.of(MetadataBackup.KEY, OffsetsBackup.key(0))) {
                Path object = folder.resolve("store/" + node.metadata().clusterId() + "/" + key);
                await(key)
                        .until(() -> Files.exists(object)
                                && Files.readString(object, StandardCharsets.ISO_8859_1)
                                        .contains(GROUP));
            }
        }

        // When
        try (SluiceBroker restored = start("restored", true)) {
            // Then
            new SampleStreams(restored).join();
            assertProgress(restored);
        }
    }

    private SluiceBroker start(String name, boolean restore) {
        return new BackupStore(folder)
                .start(
                        name,
                        "sluice.tier.restore=" + restore,
                        "sluice.tier.backup.interval.ms=100",
                        "sluice.group.lag.interval.ms=100",
                        "offsets.topic.num.partitions=1",
                        "group.streams.session.timeout.ms=300000");
    }

    private static void fill(SluiceBroker broker, Map<String, String> sourceSettings) throws Exception {
        new SampleStreams(broker).create(sourceSettings);
        try (var producer = BackupStore.producer(broker, Map.of())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(SOURCE, 0, "key", "value")).get();
            }
        }
    }

    private static void assertProgress(SluiceBroker broker) {
        assertThat(new SampleStreams(broker).offset()).isEqualTo(SampleStreams.OFFSET);
        var lags = broker.broker().metrics().find("sluice.group.lag").tag("group", GROUP);
        await("the lag")
                .untilAsserted(() -> assertThat(lags.gauges()).map(Gauge::value).containsExactly((double)
                        (RECORDS - SampleStreams.OFFSET)));
    }
}
