/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.format.Layout;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.source.Source;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * The result of a definition. Whoever carries it out checks the rights, creates the topic, registers the schemas, stores
 * the catalog, and then starts and stops queries until they match it.
 *
 * @param defined the stream or table that was created or changed
 * @param started the query that is new or replaced
 * @param deleteTopic with the subjects of its key and value, if its formats have schemas
 */
public record Change(
        Catalog catalog,
        String message,
        Optional<Source> defined,
        Optional<NewTopic> createTopic,
        Optional<PersistentQuery> started,
        Optional<Source> deleteTopic) {

    public static Change of(Catalog catalog, String message) {
        return new Change(catalog, message, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** A query's sink gets its schemas even if its subjects have others. A plain definition leaves them alone. */
    public void registerSchemas(Formats formats) {
        for (Layout layout : defined.map(source -> List.of(source.keyLayout(), source.valueLayout()))
                .orElse(List.of())) {
            if (!layout.fields().isEmpty()) {
                formats.of(layout.encoding().format()).register(layout, started.isPresent());
            }
        }
    }
}
