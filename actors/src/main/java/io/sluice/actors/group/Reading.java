/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group;

import io.sluice.actors.group.GroupRequest.PartitionKey;

/**
 * A group needs the records of a partition from an offset on.
 *
 * @param isQueue then the offset is 0, because only the partition's leader knows it
 */
public record Reading(String group, boolean isQueue, PartitionKey partition, long offset) {}
