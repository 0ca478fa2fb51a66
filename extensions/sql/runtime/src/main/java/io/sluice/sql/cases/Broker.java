/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.sluice.sql.Settings;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Change;
import io.sluice.sql.format.Registry;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Topics;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Statement;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;

/** Where the statements of one case take effect. The runner plans them itself, to know the formats of the topics. */
interface Broker extends Topics, AutoCloseable {
    /** A statement, and what must be sent with it. */
    record Sent(String text, Settings settings, Map<String, String> variables) {}

    /** The rows of a query as JSON arrays. */
    record Rows(List<ArrayNode> present, List<ArrayNode> deleted) {}

    /** Creates the topics and schemas that the case begins with. */
    void prepare(List<Case.Topic> topics);

    Registry registry();

    /** With the ids that the registry has given to the case's schemas. */
    String withSchemaIds(String script);

    void apply(Sent sent, Statement.Definition definition, Catalog before, Change change);

    void insert(Sent sent, List<ProducerRecord<byte[], byte[]>> records);

    /** Returns when the record has passed through all queries. */
    void write(Source target, byte[] key, byte[] value, long timestamp, Headers headers);

    List<ConsumerRecord<byte[], byte[]>> records(String topic);

    /** Whether the records of different keys keep their order in this topic. */
    boolean isOrdered(String topic);

    Rows select(Sent sent, Query query, Plan plan);

    /** The first error that cost a value or a row. It often explains a wrong output. */
    Optional<String> firstError();

    @Override
    void close() throws IOException;
}
