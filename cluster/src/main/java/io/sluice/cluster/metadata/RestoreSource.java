/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import java.util.Map;
import java.util.Optional;

/**
 * The whole backup from which a cluster is being restored. It is in the cluster's first batch, so all nodes agree on it, also
 * after a restart. It is stored like the settings of a broker, under a name that no request can reach.
 *
 * @param startedMs the time of the batches that the restore adds, which must be equal on all replicas
 */
public record RestoreSource(String name, long serial, long startedMs) {
    private static final String RESOURCE = "restore";

    /** Empty unless such a restore is under way. */
    public static Optional<RestoreSource> of(ClusterImage image) {
        return Optional.ofNullable(image.brokerConfigs().get(RESOURCE))
                .filter(fields -> !fields.isEmpty())
                .map(fields -> new RestoreSource(
                        fields.get("name"),
                        Long.parseLong(fields.get("serial")),
                        Long.parseLong(fields.get("started.ms"))));
    }

    public static boolean isSetBy(MetadataRecord record) {
        return record instanceof MetadataRecord.ConfigSet set
                && set.type() == Controller.ResourceType.BROKER
                && set.name().equals(RESOURCE);
    }

    public MetadataRecord record() {
        return new MetadataRecord.ConfigSet(
                Controller.ResourceType.BROKER,
                RESOURCE,
                Map.of("name", name, "serial", Long.toString(serial), "started.ms", Long.toString(startedMs)));
    }

    public static MetadataRecord removal() {
        return new MetadataRecord.ConfigSet(Controller.ResourceType.BROKER, RESOURCE, Map.of());
    }
}
