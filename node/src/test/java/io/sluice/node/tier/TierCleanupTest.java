/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.TierImage;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TierCleanupTest {
    private static final long DELAY_MS = 60_000;
    private static final UUID TOPIC = new UUID(0, 1);
    private static final TierImage.Ended ENDED = new TierImage.Ended(TOPIC, 1);

    private final FaultyStore store = new FaultyStore();
    private final Deque<Runnable> steps = new ArrayDeque<>();
    private final List<TierImage.Ended> forgotten = new ArrayList<>();
    private TierImage image = new TierImage(new UUID(0, 9), Map.of(), Set.of(ENDED), false);
    private boolean isController = true;
    private long nowMs;
    private final TierCleanup cleanup = new TierCleanup(
            () -> image,
            () -> isController,
            store,
            steps::add,
            forgotten::add,
            () -> Instant.ofEpochMilli(nowMs),
            DELAY_MS);

    private String put(UUID topic, int generation, String name) throws IOException {
        String key = PartitionObjects.topicPrefix(topic, generation) + "0/" + name;
        store.objects.put(key, ObjectStore.Content.of(ByteBuffer.allocate(1)));
        return key;
    }

    private void after(long ms) {
        nowMs += ms;
        cleanup.proceed();
        cleanup.proceed();
        while (!steps.isEmpty()) {
            assertThat(steps).hasSize(1);
            int before = store.requests;
            steps.poll().run();
            assertThat(store.requests - before).isLessThanOrEqualTo(TierCleanup.DELETIONS_PER_STEP + 1);
        }
    }

    @Test
    void onlyTheEndedGenerationIsEmptiedAndASecondPassFindsLateUploads() throws IOException {
        // Given
        for (int i = 0; i < ObjectStore.LIST_MAX + 50; i++) {
            put(TOPIC, 1, "segment-" + i);
        }
        List<String> others = List.of(put(TOPIC, 10, "manifest"), put(new UUID(0, 2), 1, "of-an-unknown-topic"));
        after(0);
        assertThat(store.objects.keys()).isEqualTo(others);
        String late = put(TOPIC, 1, "late");
        after(DELAY_MS - 1);
        assertThat(store.objects.keys()).contains(late);
        assertThat(forgotten).isEmpty();

        // When
        after(1);

        // Then
        assertThat(store.objects.keys()).isEqualTo(others);
        assertThat(forgotten).containsExactly(ENDED);
    }

    @Test
    void anOutageIsNotTakenForAnEmptyFolder() throws IOException {
        put(TOPIC, 1, "manifest");
        store.down = true;
        after(0);
        after(DELAY_MS);
        after(DELAY_MS);
        assertThat(store.requests).isEqualTo(3);
        store.down = false;

        after(TierCleanup.RETRY_MS);

        assertThat(store.objects.keys()).isEmpty();
        assertThat(forgotten).isEmpty();
    }

    @Test
    void theControllerIsAskedUntilItHasForgotten() {
        after(0);
        after(DELAY_MS);
        after(TierCleanup.RETRY_MS);
        image = TierImage.EMPTY;

        after(TierCleanup.RETRY_MS);

        assertThat(forgotten).containsExactly(ENDED, ENDED);
    }

    @Test
    void aClusterThatNeverUploadedNeedsNoStore() {
        image = new TierImage(null, Map.of(), Set.of(ENDED), false);
        after(0);

        after(DELAY_MS);

        assertThat(forgotten).containsExactly(ENDED);
        assertThat(store.requests).isZero();
    }

    @Test
    void otherNodesDoNothing() {
        isController = false;

        after(0);

        assertThat(store.requests).isZero();
    }
}
