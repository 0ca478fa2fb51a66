/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage;
import java.util.Map;

/** The topic with the registry's state. Another registry may own it, and then the nodes only read it. */
public final class SchemasTopic {
    public static final String NAME = "_schemas";
    public static final String OWNER = "sluice.schemas.owner";

    /** A change is one batch, and may have the largest schema with every character escaped. */
    public static final InternalTopic TOPIC = new InternalTopic(
                    NAME,
                    InternalTopic.CONSUMER_OFFSETS.settingsPrefix(),
                    Map.of("cleanup.policy", "compact", "max.message.bytes", Integer.toString(16 << 20)),
                    1)
            .ownedBy(OWNER);

    private SchemasTopic() {}

    public static boolean isForeign(MetadataImage metadata) {
        return metadata.topic(NAME).isPresent() && !TOPIC.isOwned(metadata);
    }
}
