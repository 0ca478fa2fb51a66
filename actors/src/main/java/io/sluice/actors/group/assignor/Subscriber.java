/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView;
import java.util.List;

/**
 * A member as an {@link Assignor} sees it.
 *
 * @param instanceId null for a dynamic member
 * @param previous its last target, which may contain partitions that it can no longer have
 */
public record Subscriber(String memberId, String instanceId, List<ClusterView.Topic> topics, PartitionSet previous) {}
