/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class DeletionCheckTest {
    private static final UUID TOPIC = new UUID(1, 1);

    private final CompletableFuture<Boolean> caughtUp = new CompletableFuture<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private final DeletionCheck check = new DeletionCheck(() -> image, () -> caughtUp);

    @Test
    void aTopicThatArrivesWhileTheNodeCatchesUpIsNotDeleted() {
        CompletionStage<Boolean> deleted = check.isDeleted(TOPIC);
        image = image.with(List.of(new MetadataRecord.TopicCreated(TOPIC, "new", false, List.of(), Map.of())), 1);

        caughtUp.complete(true);

        assertThat(deleted).isCompletedWithValue(false);
    }

    @Test
    void aFailureToCatchUpProvesNoDeletion() {
        caughtUp.completeExceptionally(new IllegalStateException("no controller"));

        assertThat(check.isDeleted(TOPIC)).isCompletedWithValue(false);
    }
}
