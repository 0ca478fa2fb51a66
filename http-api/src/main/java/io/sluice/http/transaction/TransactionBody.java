/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.transaction;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.http.record.BodyForm;
import io.sluice.http.record.RecordBodies;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.node.produce.TopicRecord;
import io.sluice.node.produce.Transaction;
import io.sluice.node.produce.TransactionalProducer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The body of {@code POST /v1/transactions}.
 *
 * <pre>
 *   {"token": "...", "records": [{"topic": "invoices", "value": "v"}], "group": "billing", "positions": {"orders": {"0": 17}}}
 * </pre>
 *
 * @param writer from the token; null if there is none
 * @param group null if there is none
 */
record TransactionBody(
        TransactionalProducer writer, List<TopicRecord> records, String group, Map<PartitionKey, Long> positions) {
    private static final int NAME_LENGTH_MAX = 255;

    static TransactionBody parse(byte[] text, BodyForm form) {
        ObjectNode members = Json.MAPPER.createObjectNode();
        List<TopicRecord> records = List.of();
        try (JsonParser in = Json.SEQUENCES.createParser(text)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw JsonBody.bad("The body must be a JSON object.");
            }
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                if (members.has(name)) {
                    throw JsonBody.bad("The body has the member " + Problem.quoted(name) + " twice.");
                }
                in.nextToken();
                if (name.equals("records")) {
                    // Not read as a tree, so that JSON values are stored exactly as they were sent.
                    records = RecordBodies.withTopics(in, text, form);
                    members.putNull(name);
                } else {
                    members.set(name, in.readValueAsTree());
                }
            }
            if (in.nextToken() != null) {
                throw JsonBody.bad("The body must be a single JSON object.");
            }
        } catch (JsonProcessingException e) {
            throw JsonBody.bad("The body " + Json.fault(e) + ".");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return of(JsonBody.of(members, "token", "records", "group", "positions"), records);
    }

    private static TransactionBody of(JsonBody body, List<TopicRecord> records) {
        boolean grouped = body.has("group");
        if (grouped != body.has("positions")) {
            throw JsonBody.bad("The body must have both group and positions, or neither.");
        }
        Map<PartitionKey, Long> positions = grouped ? readPositions(body.node("positions")) : Map.of();
        if (records.isEmpty() && positions.isEmpty()) {
            throw JsonBody.bad("A transaction needs at least one record or position.");
        }
        return new TransactionBody(
                body.has("token") ? WriterToken.parse(body.text("token")) : null,
                records,
                grouped ? name(body, "group") : null,
                positions);
    }

    Transaction transaction() {
        return new Transaction(records, group, positions);
    }

    /** The name of a writer or a group. */
    static String name(JsonBody body, String member) {
        String name = body.text(member);
        if (name.isEmpty()
                || name.length() > NAME_LENGTH_MAX
                || !StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
            throw JsonBody.bad(
                    "The member " + member + " of the body must have 1 to " + NAME_LENGTH_MAX + " valid characters.");
        }
        return name;
    }

    private static Map<PartitionKey, Long> readPositions(JsonNode vector) {
        Map<PartitionKey, Long> positions = new LinkedHashMap<>();
        checkPositions(vector.isObject());
        for (Map.Entry<String, JsonNode> topic : vector.properties()) {
            checkPositions(topic.getValue().isObject());
            for (Map.Entry<String, JsonNode> partition : topic.getValue().properties()) {
                JsonNode offset = partition.getValue();
                checkPositions(partition.getKey().matches("0|[1-9]\\d{0,8}")
                        && Json.isWhole(offset)
                        && offset.longValue() >= 0);
                positions.put(
                        new PartitionKey(topic.getKey(), Integer.parseInt(partition.getKey())), offset.longValue());
            }
        }
        return positions;
    }

    private static void checkPositions(boolean valid) {
        if (!valid) {
            throw JsonBody.bad(
                    "The member positions of the body must list offsets by topic and partition, as in {\"orders\": {\"0\": 17}}.");
        }
    }
}
