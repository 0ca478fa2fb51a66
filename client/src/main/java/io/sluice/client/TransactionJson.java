/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The bodies of {@code /v1/writers} and {@code /v1/transactions}; see docs/reference/http.md. */
final class TransactionJson {
    static final String TOKEN = "token";

    private TransactionJson() {}

    /** @param group null for none */
    static Map<String, Object> writer(String name, String group) {
        return group == null ? Map.of("name", name) : Map.of("name", name, "group", group);
    }

    static Map<String, Object> transaction(String token, List<Record> records, String group, Positions consumed) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put(TOKEN, token);
        body.put("records", records.stream().map(TransactionJson::record).toList());
        if (!consumed.isEmpty()) {
            Map<String, Map<Integer, Long>> positions = new LinkedHashMap<>();
            consumed.offsets()
                    .forEach((partition, offset) -> positions
                            .computeIfAbsent(partition.topic(), topic -> new LinkedHashMap<>())
                            .put(partition.partition(), offset));
            body.put("group", group);
            body.put("positions", positions);
        }
        return body;
    }

    private static Map<String, Object> record(Record record) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("topic", record.topic());
        if (record.partition() != Record.ANY_PARTITION) {
            json.put("partition", record.partition());
        }
        if (record.timestampMs() != Record.NO_TIMESTAMP) {
            json.put("timestamp", record.timestampMs());
        }
        put(json, "key", record.key(), record.keyUse);
        put(json, "value", record.value(), record.valueUse);
        if (!record.headers().isEmpty()) {
            json.put(
                    "headers",
                    record.headers().stream().map(TransactionJson::header).toList());
        }
        return json;
    }

    private static Map<String, Object> header(Header header) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("key", header.name());
        putBytes(json, "valueBase64", header.value());
        return json;
    }

    private static void put(Map<String, Object> json, String name, byte[] bytes, SchemaUse use) {
        if (bytes == null || !use.json()) {
            putBytes(json, name + "Base64", bytes);
            return;
        }
        try {
            json.put(
                    name,
                    JsonText.parseValue(StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(bytes))
                            .toString()));
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw new SluiceException(
                    "REFUSED_RECORD",
                    "the " + name + " of a record for " + json.get("topic")
                            + " has a schema, so it must be JSON in UTF-8");
        }
        use.id().ifPresent(id -> json.put(name + "Schema", id));
    }

    private static void putBytes(Map<String, Object> json, String name, byte[] bytes) {
        if (bytes != null) {
            json.put(name, Base64.getEncoder().encodeToString(bytes));
        }
    }

    static String token(Map<String, Object> answer) {
        if (answer.get(TOKEN) instanceof String token) {
            return token;
        }
        throw new SluiceException(SluiceException.PROTOCOL_ERROR, "the node's answer has no token");
    }

    static Positions positions(Map<String, Object> answer) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        try {
            object(answer.get("positions"))
                    .forEach((topic, partitions) -> object(partitions)
                            .forEach((partition, offset) -> offsets.put(
                                    new TopicPartition(topic.toString(), Integer.parseInt(partition.toString())),
                                    Long.parseLong(String.valueOf(offset)))));
            return Positions.of(offsets);
        } catch (IllegalArgumentException e) {
            throw new SluiceException(
                    SluiceException.PROTOCOL_ERROR, "the node sent invalid positions: " + e.getMessage());
        }
    }

    private static Map<?, ?> object(Object value) {
        if (value instanceof Map<?, ?> object) {
            return object;
        }
        throw new IllegalArgumentException("expected an object");
    }

    /** The error of a problem document. An answer without one probably comes from a proxy. */
    static SluiceException error(int status, Map<String, Object> answer) {
        if (answer.get("type") instanceof String type && answer.get("detail") instanceof String detail) {
            return new SluiceException(
                    type.substring(type.lastIndexOf(':') + 1).replace('-', '_').toUpperCase(Locale.ROOT), detail);
        }
        return new SluiceException(SluiceException.REFUSED, "the request was answered with status " + status);
    }
}
