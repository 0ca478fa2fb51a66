/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

/**
 * The feature {@code transaction.version}, which tells producers which transaction protocol to use (KIP-890).
 *
 * <pre>
 *   0   the producer adds partitions to its transaction itself
 *   1   the same; Kafka changes its record format here, but Sluice always writes the newer one
 *   2   the broker adds the partitions, and every transaction has its own producer epoch
 * </pre>
 */
public final class TransactionVersion {
    public static final String FEATURE = "transaction.version";
    public static final short MIN = 0;
    public static final short MAX = 2;

    private TransactionVersion() {}

    /** The cluster's version. */
    public static short of(MetadataImage image) {
        return ClusterFeature.TRANSACTION.of(image);
    }
}
