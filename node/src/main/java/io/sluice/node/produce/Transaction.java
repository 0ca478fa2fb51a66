/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.actors.group.GroupRequest.PartitionKey;
import java.util.List;
import java.util.Map;

/**
 * What one transaction writes.
 *
 * @param group whose offsets it commits; null if it commits none
 */
public record Transaction(List<TopicRecord> records, String group, Map<PartitionKey, Long> offsets) {}
