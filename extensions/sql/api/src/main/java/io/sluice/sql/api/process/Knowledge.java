/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.LogView;
import io.sluice.node.Node;
import io.sluice.security.engine.EngineResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What the node reads from its own memory for each request, and for which the process would need several requests to the
 * broker: the version of the metadata, and where the catalog and the tables of the last lookups end. Thread-safe.
 */
final class Knowledge {
    /** Every request carries the ends of these topics, whether it needs them or not. */
    private static final int PARTITIONS_MAX = 64;

    private final Node node;
    private volatile List<UUID> lookedUp = List.of();

    Knowledge(Node node) {
        this.node = node;
    }

    /** @param topics their ids, from the status of the process */
    void watch(JsonNode topics) {
        lookedUp = topics.valueStream().map(id -> UUID.fromString(id.asText())).toList();
    }

    ObjectNode now() {
        MetadataImage image = node.metadata();
        ObjectNode known = SqlProcess.JSON.createObjectNode().put("metadata", image.offset());
        image.topic(EngineResources.SQL_CATALOG)
                .flatMap(this::ends)
                .ifPresent(ends -> known.put("catalogEnd", ends.get(0)));
        ObjectNode tables = known.putObject("ends");
        for (UUID id : lookedUp) {
            image.topic(id).flatMap(this::ends).ifPresent(ends -> ends.forEach(tables.putArray(id.toString())::add));
        }
        return known;
    }

    /** As ListOffsets gives them for committed records. Empty unless this node could answer that for all partitions. */
    private Optional<List<Long>> ends(TopicInfo topic) {
        List<Long> ends = new ArrayList<>();
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            PartitionHandle leader = node.leader(topic.id(), partition);
            LogView view = leader == null ? null : leader.view();
            if (view == null || partition == PARTITIONS_MAX || !leader.knowsWhatIsCommitted(view)) {
                return Optional.empty();
            }
            ends.add(view.lastStableOffset());
        }
        return Optional.of(ends);
    }
}
