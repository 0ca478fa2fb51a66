/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import java.util.Arrays;
import java.util.Optional;

/**
 * Kafka's features (KIP-584) that switch protocols on. Each has the versions 0 to {@link #max}. It starts at the highest
 * one, and the operator can change it.
 */
public enum ClusterFeature {
    /** See {@link TransactionVersion}. */
    TRANSACTION(TransactionVersion.FEATURE, TransactionVersion.MAX),
    /** Version 1 enables the consumer group protocol (KIP-848). */
    GROUP("group.version", 1),
    /** Version 1 enables share groups (KIP-932), and version 2 their dead-letter queues (KIP-1191). */
    SHARE("share.version", 2),
    /** Version 1 enables streams groups (KIP-1071). */
    STREAMS("streams.version", 1);

    private final String feature;
    private final short max;

    ClusterFeature(String feature, int max) {
        this.feature = feature;
        this.max = (short) max;
    }

    public static Optional<ClusterFeature> named(String feature) {
        return Arrays.stream(values())
                .filter(one -> one.feature.equals(feature))
                .findFirst();
    }

    /** Its name in Kafka's protocol. */
    public String feature() {
        return feature;
    }

    public short max() {
        return max;
    }

    /** The cluster's version. */
    public short of(MetadataImage image) {
        return image.features().getOrDefault(feature, (short) 0);
    }
}
