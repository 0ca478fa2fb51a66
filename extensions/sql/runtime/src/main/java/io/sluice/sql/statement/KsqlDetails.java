/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.sql.broker.Client;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.syntax.Statement.Show.Subject;
import java.util.Locale;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Adds to a result what only the answers of ksqlDB's API have. The node gives them their form. */
record KsqlDetails(Session session) {
    ObjectNode add(Statement statement, ObjectNode result) {
        if (!session.request().isKsqlDb()) {
            return result;
        }
        if (statement instanceof Statement.Show show && show.extended()) {
            extend(show.subject(), result.put("extended", true));
        } else if (statement instanceof Statement.Describe describe) {
            result.put("extended", describe.extended())
                    .set("source", source(session.catalog().sources().get(describe.name())));
        } else if (statement instanceof Statement.ExplainQuery explain) {
            addOutput(session.catalog().query(explain.id()).plan(), result);
        } else if (statement instanceof Statement.DescribeFunction function) {
            String name = function.name().toUpperCase(Locale.ROOT);
            result.putObject("function").put("name", name).put("kind", Listings.kindOf(name));
        } else if (statement instanceof Statement.AssertTopic topic) {
            result.putObject("asserted").put("topicName", topic.topic()).put("exists", topic.exists());
        } else if (statement instanceof Statement.AssertSchema schema) {
            ObjectNode asserted = result.putObject("asserted")
                    .put("subject", schema.subject().orElse(null))
                    .putNull("id")
                    .put("exists", schema.exists());
            schema.id().ifPresent(id -> asserted.put("id", id));
        }
        return result;
    }

    ObjectNode addOutput(Plan plan, ObjectNode result) {
        return session.request().isKsqlDb() ? result.set("output", columns(plan)) : result;
    }

    private void extend(Subject subject, ObjectNode result) {
        Visible visible = session.descriptions().visible();
        if (subject == Subject.QUERIES) {
            ObjectNode outputs = result.putObject("outputs");
            visible.queries().forEach(query -> outputs.set(query.id(), columns(query.plan())));
        } else if (subject == Subject.STREAMS || subject == Subject.TABLES) {
            visible.sources().stream()
                    .filter(entry -> entry.value().isTable() == (subject == Subject.TABLES))
                    .map(this::source)
                    .forEach(result.putArray("sources")::add);
        }
    }

    private ObjectNode source(Catalog.Entry<Source> entry) {
        ObjectNode json = session.descriptions().source(entry);
        entry.value()
                .eventTime()
                .ifPresent(time -> json.put("timestamp", time.column().text()));
        try {
            session.caller()
                    .client()
                    .topic(entry.value().topic())
                    .ifPresent(topic ->
                            json.put("partitions", topic.partitions().size()).put("replicas", Client.replicas(topic)));
        } catch (TopicAuthorizationException hidden) {
            // Owners and administrators see a definition even without a right on its topic.
        }
        return json;
    }

    private static ArrayNode columns(Plan plan) {
        return Dialect.columns(
                plan.columns(), i -> plan.outputs().get(i).keyPart().isPresent());
    }
}
