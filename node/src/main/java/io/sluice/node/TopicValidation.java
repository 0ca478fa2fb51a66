/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import io.sluice.actors.partition.AppendValidator;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import java.util.Optional;

/** The part of a service that judges what clients write to any topic. A node uses the first one that it finds. */
public interface TopicValidation {
    /** Called by the leader of each partition when it starts, and when the topic's settings change. Must be cheap. */
    Optional<AppendValidator> validator(TopicInfo topic);
}
