/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.errors;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Names;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Lineage;
import io.sluice.sql.definition.Origin;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Format;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Bindings;
import io.sluice.sql.syntax.Script;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.syntax.Syntax;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The errors of all queries of one user, as a stream with ksqlDB's columns. They quote records, so each user has a topic. */
public record ProcessingLog(String owner, String login, Clients clients) {
    public static final Name NAME = Name.unquoted("KSQL_PROCESSING_LOG");

    private static final int DESERIALIZATION_ERROR = 0;
    private static final int RECORD_PROCESSING_ERROR = 1;
    private static final String DEFINITION = """
            CREATE SOURCE STREAM KSQL_PROCESSING_LOG (logger STRING, level STRING, time BIGINT, message STRUCT<
              type INT,
              deserializationError STRUCT<target STRING, errorMessage STRING, recordB64 STRING, cause ARRAY<STRING>, `topic` STRING>,
              recordProcessingError STRUCT<errorMessage STRING, record STRING, cause ARRAY<STRING>>,
              productionError STRUCT<errorMessage STRING>,
              serializationError STRUCT<target STRING, errorMessage STRING, record STRING, cause ARRAY<STRING>, `topic` STRING>,
              kafkaStreamsThreadError STRUCT<errorMessage STRING, threadName STRING, cause ARRAY<STRING>>>)
            WITH (kafka_topic = '%s', value_format = 'JSON');""";

    /** Creates the topic if it is missing, so that a query can wait for the first error. */
    public Catalog.Entry<Source> open() {
        String job = Names.logJob(owner);
        String topic =
                clients.as(login, job, client -> ErrorTopics.open(job, client)).name();
        String text = DEFINITION.formatted(topic);
        Statement.CreateSource create = (Statement.CreateSource)
                Syntax.statement(Script.split(text, Limits.DEFAULT).get(0), Bindings.NONE, Limits.DEFAULT);
        Source stream = new Source(
                NAME,
                false,
                true,
                topic,
                create.columns(),
                new Encoding(Format.KAFKA, false, Map.of()),
                new Encoding(Format.JSON, false, Map.of()),
                Optional.empty(),
                Optional.empty(),
                false);
        return new Catalog.Entry<>(stream, new Origin(text, owner, login));
    }

    /** @param topics those that the query reads. If rows of the log reach them, each error could cause another, without end */
    void write(String query, Collection<String> topics, Catalog catalog, List<RowError> errors) {
        if (new Lineage(catalog).withUpstream(topics).stream().noneMatch(topic -> Names.isLog(topic, owner))) {
            ErrorTopics.write(
                    login,
                    Names.logJob(owner),
                    errors.stream().map(error -> row(query, error)).toList(),
                    clients);
        }
    }

    static ObjectNode row(String query, RowError error) {
        boolean isUnreadable = error.kind().equals(RowError.UNREADABLE);
        ObjectNode row = Json.MAPPER
                .createObjectNode()
                .put("logger", "processing." + query + "." + error.kind())
                .put("level", isUnreadable || error.kind().equals(RowError.ERROR) ? "ERROR" : "WARN")
                .put("time", error.time().toEpochMilli());
        ObjectNode details = row.putObject("message")
                .put("type", isUnreadable ? DESERIALIZATION_ERROR : RECORD_PROCESSING_ERROR)
                .putObject(isUnreadable ? "deserializationError" : "recordProcessingError")
                .put("errorMessage", error.place() + ": " + error.reason());
        details.putArray("cause").add(error.reason());
        error.input()
                .ifPresent(input -> details.put("target", input.isKey() ? "key" : "value")
                        .put("recordB64", input.base64())
                        .put("topic", input.topic()));
        return row;
    }
}
