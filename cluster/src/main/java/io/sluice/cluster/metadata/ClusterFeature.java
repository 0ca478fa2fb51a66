/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import java.util.Arrays;
import java.util.Optional;

/**
 * Kafka's features (KIP-584) that switch protocols on. Each has the versions 0 to {@link #max}. It is set to the highest
 * one when the metadata reaches its level, and the operator can change it afterwards.
 */
public enum ClusterFeature {
    /** See {@link TransactionVersion}. */
    TRANSACTION(TransactionVersion.FEATURE, TransactionVersion.MAX, MetadataLevels.TRANSACTIONS, "Transactions"),
    /** Version 1 enables the consumer group protocol (KIP-848). */
    GROUP("group.version", 1, MetadataLevels.GROUP_PROTOCOLS, "Groups with the consumer protocol"),
    /** Version 1 enables share groups (KIP-932), and version 2 their dead-letter queues (KIP-1191). */
    SHARE("share.version", 2, MetadataLevels.GROUP_PROTOCOLS, "Share groups"),
    /** Version 1 enables streams groups (KIP-1071). */
    STREAMS("streams.version", 1, MetadataLevels.STREAMS_GROUPS, "Streams groups");

    private final String feature;
    private final short max;
    private final short firstLevel;
    private final String subject;

    ClusterFeature(String feature, int max, short firstLevel, String subject) {
        this.feature = feature;
        this.max = (short) max;
        this.firstLevel = firstLevel;
        this.subject = subject;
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

    /** The metadata level that it needs. */
    public short firstLevel() {
        return firstLevel;
    }

    /** The cluster's version. */
    public short of(MetadataImage image) {
        return image.features().getOrDefault(feature, (short) 0);
    }

    /** Whether the metadata has reached its level. Its version may still be 0. */
    public boolean isAvailable(MetadataImage image) {
        return MetadataLevels.of(image) >= firstLevel;
    }

    /** The message for clients while it is not {@linkplain #isAvailable available}. */
    public String unavailable() {
        return MetadataLevels.required(subject, firstLevel);
    }
}
