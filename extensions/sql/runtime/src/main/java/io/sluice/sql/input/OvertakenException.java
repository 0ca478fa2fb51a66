/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

import org.apache.kafka.common.TopicPartition;

/** Retention or a purge has deleted records of a source that a persistent query has not read. */
public final class OvertakenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String topic;

    OvertakenException(TopicPartition partition, long offset, long start) {
        super("The offsets " + offset + " to " + (start - 1) + " of " + partition
                + " were deleted before the query read them. RESUME goes on without them");
        this.topic = partition.topic();
    }

    public String topic() {
        return topic;
    }
}
