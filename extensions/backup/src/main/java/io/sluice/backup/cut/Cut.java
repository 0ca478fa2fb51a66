/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.cut;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.cluster.metadata.ClusterImage;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The cluster at one instant. The logs stay pinned on their nodes until {@link Cuts#release}.
 *
 * @param image the metadata at that instant
 * @param pause no node has held its writes back for longer, in the attempt that succeeded
 * @param partitionsByNode has each partition of the image once
 */
public record Cut(
        ClusterImage image, long timeMs, Duration pause, Map<Integer, List<TopicPartition>> partitionsByNode) {}
