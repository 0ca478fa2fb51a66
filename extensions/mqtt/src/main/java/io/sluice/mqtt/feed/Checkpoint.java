/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.mqtt.PartitionId;
import java.util.Map;
import java.util.Set;

/**
 * The partitions that MQTT reads, and how much of them the stored retained messages reflect.
 *
 * @param topics the routed names, including those of missing topics. Whatever appears under one of them has origin 0
 */
record Checkpoint(Set<String> topics, Map<PartitionId, Progress> partitions) implements RetainedEvent {
    /**
     * @param origin where MQTT's messages begin
     * @param position every earlier retained message is stored, or was replaced or removed
     */
    record Progress(long origin, long position) {}
}
