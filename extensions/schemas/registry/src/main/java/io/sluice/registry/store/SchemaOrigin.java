/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import io.sluice.cluster.metadata.MetadataImage;
import java.util.Optional;

/** Tells whether this registry gave the numeric ids in a topic's records. In a mirrored topic, they may be another's. */
public final class SchemaOrigin {
    private static final String KEY = "sluice.schemas.origin";
    private static final String LOCAL = "local";

    private SchemaOrigin() {}

    /** Why this registry must not decode the topic's records, if so. A registry that copies another has its origin. */
    public static Optional<String> obstacle(MetadataImage metadata, String topic) {
        String own = of(metadata, SchemasTopic.NAME).orElse(metadata.clusterId());
        return of(metadata, topic)
                .filter(origin -> !origin.equals(own))
                .map(origin -> "The topic " + topic + " is mirrored, and its schema ids are those of another cluster's"
                        + " registry. Read it with that registry, or set " + KEY + "=" + LOCAL
                        + " on the topic if the ids mean the same here");
    }

    private static Optional<String> of(MetadataImage metadata, String topic) {
        return metadata.topic(topic)
                .map(found -> found.configs().get(KEY))
                .filter(origin -> !origin.isEmpty() && !origin.equals(LOCAL));
    }
}
