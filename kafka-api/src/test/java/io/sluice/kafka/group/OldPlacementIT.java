/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.GroupPlacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens a data directory from before Kafka's placement rule. It has offset 7 of {@code my-group}, in a {@code __consumer_offsets} with 3 partitions, where the
 * two rules choose different ones.
 */
class OldPlacementIT {
    @Test
    void groupFindsItsOffsetsAfterTheUpgrade(@TempDir Path data) throws Exception {
        assertThat(GroupPlacement.LEGACY.partitionOf("my-group", 3))
                .isNotEqualTo(GroupPlacement.KAFKA.partitionOf("my-group", 3));
        unzip(data);

        try (GroupBroker broker = new GroupBroker(data, Map.of())) {

            assertThat(broker.admin
                            .listConsumerGroupOffsets("my-group")
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .values())
                    .extracting(OffsetAndMetadata::offset)
                    .containsExactly(7L);
        }
    }

    private static void unzip(Path data) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(OldPlacementIT.class.getResourceAsStream("/old-placement.zip"))) {
            for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
                Path path = data.resolve(file.getName());
                Files.createDirectories(path.getParent());
                Files.copy(zip, path);
            }
        }
    }
}
