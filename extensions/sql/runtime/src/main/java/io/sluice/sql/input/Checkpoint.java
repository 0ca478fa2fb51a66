/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.sluice.schemas.Json;
import io.sluice.sql.broker.Names;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.evaluation.Counts;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * What a query commits beside its offsets, as the metadata of the offset of its task topic. This JSON is stored data.
 *
 * @param closed the watermark by which results are final
 * @param expired the watermark by which state is deleted
 * @param emitted the results up to this watermark have been written
 */
public record Checkpoint(long closed, long expired, long emitted, Counts counts) {
    /** Finds it among the offsets of a query. A query whose sources Streams reads itself has none. */
    public static Optional<Checkpoint> of(PersistentQuery query, Map<TopicPartition, OffsetAndMetadata> committed) {
        return query.plan().isPartitioned()
                ? Optional.empty()
                : Optional.of(of(committed.get(new TopicPartition(Names.task(query.job()), 0))));
    }

    /** @param committed null before the first commit */
    public static Checkpoint of(OffsetAndMetadata committed) {
        try {
            return committed == null || committed.metadata().isEmpty()
                    ? new Checkpoint(-1, -1, -1, Counts.NONE)
                    : Json.MAPPER.readValue(committed.metadata(), Checkpoint.class);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    OffsetAndMetadata asOffset() {
        return new OffsetAndMetadata(0, Json.MAPPER.valueToTree(this).toString());
    }
}
