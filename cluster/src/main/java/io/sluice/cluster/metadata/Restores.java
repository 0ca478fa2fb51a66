/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.OffsetJumps;

/**
 * Counts the restores of a cluster. The count decides which producer ids, offsets and schema ids it gives out, so that
 * none of them is one that the lost cluster has used.
 *
 * <p>Design note: the count is the upper part of the next producer id. Every backup has that, also those of earlier
 * releases, and a restore raises it in the store before it serves a client.
 */
public final class Restores {
    /** A restored cluster skips between one and two times this many producer ids. The backup need not follow each block then. */
    private static final long PRODUCER_ID_STEP = 1L << 32;

    private Restores() {}

    /** It includes a restore that is under way. */
    public static int count(ClusterImage image) {
        return (int) (image.nextProducerId() / (2 * PRODUCER_ID_STEP));
    }

    /**
     * The offset of the first record in a partition that is still empty. The lost cluster may have added the same partition to a
     * restored topic. Restored topics are older than every data directory. Others are too once all directories were replaced,
     * but a needless jump does no harm.
     */
    public static long firstOffset(ClusterImage image, TopicInfo topic, int partition) {
        return partition > 0 && !topic.internal() && image.isOlderThanAllDirectories(topic.id())
                ? OffsetJumps.target(0, count(image))
                : 0;
    }

    /** The count of the next restore is also above every jump after a possible loss. */
    public static long producerIdAfterNext(ClusterImage image) {
        return Math.max(
                (image.nextProducerId() / PRODUCER_ID_STEP + 2) * PRODUCER_ID_STEP,
                firstProducerId(PossibleLoss.highestJump(image) + 1));
    }

    /** The lowest next producer id of a cluster with this count. */
    public static long firstProducerId(int count) {
        return count * 2L * PRODUCER_ID_STEP;
    }
}
