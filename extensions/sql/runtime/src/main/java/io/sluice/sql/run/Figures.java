/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.sluice.schemas.Json;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Names;
import io.sluice.sql.definition.PersistentQuery;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * What only the process that runs a query can measure. It changes too often for the catalog, which every process reads
 * whole at its start. So the others find it as the metadata of an offset, in a group without members.
 *
 * @param rate records a second
 */
public record Figures(double rate, long stateBytes) {
    static final Figures NONE = new Figures(0, 0);

    static Figures published(PersistentQuery query, Client engine) {
        try {
            OffsetAndMetadata found = Client.await(engine.admin()
                            .listConsumerGroupOffsets(Names.figures(query.job()))
                            .partitionsToOffsetAndMetadata())
                    .get(partition(query));
            return found == null ? NONE : Json.MAPPER.readValue(found.metadata(), Figures.class);
        } catch (KafkaException | JsonProcessingException unknown) {
            return NONE;
        }
    }

    void publish(PersistentQuery query, Clients clients) {
        OffsetAndMetadata offset =
                new OffsetAndMetadata(0, Json.MAPPER.valueToTree(this).toString());
        clients.as(
                query.origin().login(),
                query.job(),
                client -> Client.await(client.admin()
                        .alterConsumerGroupOffsets(Names.figures(query.job()), Map.of(partition(query), offset))
                        .all()));
    }

    /** It stays empty, so the group never has a lag. */
    private static TopicPartition partition(PersistentQuery query) {
        return new TopicPartition(Names.task(query.job()), 0);
    }
}
