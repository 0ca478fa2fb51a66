/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;

/** The topic exists, but the partition does not. Kafka's error code does not tell the two apart. */
public final class UnknownPartitionException extends ProduceException {
    private static final long serialVersionUID = 1;

    private UnknownPartitionException(String message) {
        super(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, message);
    }

    static void check(TopicInfo topic, int partition) {
        int count = topic.partitions().size();
        if (partition < 0 || partition >= count) {
            throw new UnknownPartitionException("Topic " + topic.name() + " has the partitions 0 to " + (count - 1)
                    + ", and no " + partition + ".");
        }
    }
}
