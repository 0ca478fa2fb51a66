/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.sql.format.TopicText;
import io.sluice.sql.source.Source;
import io.sluice.sql.source.Windowing;
import io.sluice.sql.syntax.Window;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Writes the inputs of a case, and compares its outputs. */
record Messages(Broker broker, Session session, Payloads payloads) {
    /** A record, and the types of its key and value. Its text is that of a case. */
    private record Shown(Case.Message message, SqlType keyType, SqlType valueType) {
        @Override
        public String toString() {
            ObjectNode json = Json.MAPPER
                    .<ObjectNode>valueToTree(message)
                    .remove(List.of("topic", "key", "value"))
                    .removeNulls();
            json.removeIf(member -> member.isArray() && member.isEmpty());
            return Json.MAPPER
                    .createObjectNode()
                    .<ObjectNode>set("key", message.key())
                    .<ObjectNode>set("value", message.value())
                    .setAll(json)
                    .toString();
        }
    }

    void write(Case.Message input) {
        Source source = session.sourceOf(input.topic());
        byte[] key = payloads.encode(input.key(), source.keyLayout());
        Case.Bounds window = input.window();
        if (key != null && window != null) {
            key = new Windowing(window.type().equals("session") ? Window.Type.SESSION : Window.Type.TUMBLING, 0)
                    .append(key, window.start(), window.end());
        }
        Headers headers = new RecordHeaders();
        for (Case.Header header : input.headers()) {
            headers.add(
                    header.key(),
                    header.value() == null ? null : Values.bytes(TopicText.parse(header.value(), SqlType.BYTES)));
        }
        long timestamp = Objects.requireNonNullElse(input.timestamp(), 0L);
        if (timestamp < 0) {
            throw new RowException("Its timestamp is negative");
        }
        broker.write(source, key, payloads.encode(input.value(), source.valueLayout()), timestamp, headers);
    }

    void compare(List<Case.Message> outputs, boolean anyOrder) {
        for (String topic : outputs.stream().map(Case.Message::topic).distinct().toList()) {
            Source source = session.sourceOf(topic);
            boolean isOrdered = !anyOrder && broker.isOrdered(topic);
            List<Case.Message> expected = outputs.stream()
                    .filter(output -> output.topic().equals(topic))
                    .toList();
            List<Shown> actual = broker.records(topic).stream()
                    .map(record -> read(record, source))
                    .toList();
            require(expected, actual, !isOrdered, "record of " + topic);
            if (!isOrdered && !anyOrder) {
                requireOrderOfEachKey(expected, actual, topic);
            }
        }
    }

    private static void requireOrderOfEachKey(List<Case.Message> expected, List<Shown> actual, String topic) {
        actual.stream()
                .filter(shown -> !shown.message().key().isNull())
                .collect(Collectors.groupingBy(shown -> shown.message().key().toString()))
                .forEach((key, records) -> require(
                        expected.stream()
                                .filter(output -> Equality.holds(
                                        output.key(),
                                        records.get(0).message().key(),
                                        records.get(0).keyType()))
                                .toList(),
                        records,
                        false,
                        "record of the key " + key + " in " + topic));
    }

    private static void require(List<Case.Message> expected, List<Shown> actual, boolean anyOrder, String what) {
        Equality.require(
                expected.stream()
                        // one without a timestamp could take the record that another one needs
                        .sorted(Comparator.comparing(output -> anyOrder && output.timestamp() == null))
                        .map(output -> new Shown(output, null, null))
                        .toList(),
                actual,
                anyOrder,
                (wanted, shown) -> matches(wanted.message(), shown),
                what);
    }

    private Shown read(ConsumerRecord<byte[], byte[]> record, Source source) {
        Optional<Windowing> window = source.window().filter(given -> record.key() != null);
        Payloads.Typed key = payloads.decode(
                window.map(given -> given.strip(record.key())).orElse(record.key()), source.keyLayout());
        Payloads.Typed value = payloads.decode(record.value(), source.valueLayout());
        List<Case.Header> headers = Arrays.stream(record.headers().toArray())
                .map(header -> new Case.Header(
                        header.key(),
                        header.value() == null ? null : Base64.getEncoder().encodeToString(header.value())))
                .toList();
        Case.Bounds bounds = window.map(given -> new Case.Bounds(
                        given.isSession() ? "session" : "time", given.start(record.key()), given.end(record.key())))
                .orElse(null);
        return new Shown(
                new Case.Message(record.topic(), key.json(), value.json(), record.timestamp(), headers, bounds),
                key.type(),
                value.type());
    }

    private static boolean matches(Case.Message expected, Shown shown) {
        Case.Message actual = shown.message();
        return Equality.holds(expected.key(), actual.key(), shown.keyType())
                && Equality.holds(expected.value(), actual.value(), shown.valueType())
                && (expected.timestamp() == null || expected.timestamp().equals(actual.timestamp()))
                && Objects.equals(expected.window(), actual.window())
                && expected.headers().equals(actual.headers());
    }
}
