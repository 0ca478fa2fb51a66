/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class CheckpointTest {
    private static final TopicPartition COPY = new TopicPartition("orders", 3);

    private final Checkpoint checkpoint = new Checkpoint("büro", COPY, 100, new OffsetAndMetadata(90));

    @Test
    void itLowersAnOffsetOfTheMirrorButNotThatOfAConsumer() {
        assertThat(checkpoint.replaces(new OffsetAndMetadata(200))).isTrue();
        assertThat(checkpoint.replaces(new OffsetAndMetadata(200, Optional.of(0), "")))
                .isFalse();
    }

    @Test
    void itIsTooLateForAGroupThatWasRewoundSince() {
        assertThat(checkpoint.cautious(100)).isEqualTo(90);
        assertThat(checkpoint.cautious(99)).isZero();
    }

    @Test
    void aResetKeepsItsKey() {
        var record = checkpoint.reset(MirrorTest.mirror(Mirror.Kind.MIGRATE, null));

        assertThat(Checkpoint.parse(record.key(), record.value()))
                .isEqualTo(new Checkpoint("büro", COPY, 0, new OffsetAndMetadata(0)));
    }
}
