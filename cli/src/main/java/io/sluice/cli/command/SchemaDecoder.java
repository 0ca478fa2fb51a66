/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.util.RawValue;
import io.sluice.cli.connection.RemoteSchemas;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.WireFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Shows the records of {@code consume --value schema} as JSON. What cannot be decoded is base64, as over HTTP. */
final class SchemaDecoder {
    private static final int WARNINGS_MAX = 10;

    private final Set<RecordPart> parts;
    private final RemoteSchemas schemas;
    private final Consumer<String> warnings;
    private long failures;

    /** JSON and the id of its schema, or base64 and an error. */
    private record Decoded(String text, int id, String error) {}

    SchemaDecoder(Set<RecordPart> parts, RemoteSchemas schemas, Consumer<String> warnings) {
        this.parts = parts;
        this.schemas = schemas;
        this.warnings = warnings;
    }

    RecordFormat asJson() {
        return (record, out) -> JsonLine.writeWith(
                record,
                members(record, RecordPart.KEY, record.key()),
                members(record, RecordPart.VALUE, record.value()),
                out);
    }

    RecordFormat before(RecordFormat format) {
        return (record, out) -> format.write(
                new ConsumerRecord<>(
                        record.topic(),
                        record.partition(),
                        record.offset(),
                        record.timestamp(),
                        record.timestampType(),
                        record.serializedKeySize(),
                        record.serializedValueSize(),
                        text(record, RecordPart.KEY, record.key()),
                        text(record, RecordPart.VALUE, record.value()),
                        record.headers(),
                        record.leaderEpoch()),
                out);
    }

    private Map<String, Object> members(ConsumerRecord<?, ?> record, RecordPart part, byte[] bytes) {
        String name = part.word();
        if (bytes == null || !parts.contains(part)) {
            return JsonLine.member(name, bytes);
        }
        Decoded decoded = decode(record, part, bytes);
        return decoded.error() == null
                ? ordered(name, new RawValue(decoded.text()), name + "Schema", decoded.id())
                : ordered(name + "Base64", decoded.text(), name + "Error", decoded.error());
    }

    private byte[] text(ConsumerRecord<?, ?> record, RecordPart part, byte[] bytes) {
        return bytes == null || !parts.contains(part)
                ? bytes
                : decode(record, part, bytes).text().getBytes(UTF_8);
    }

    private Decoded decode(ConsumerRecord<?, ?> record, RecordPart part, byte[] bytes) {
        ByteBuffer data = ByteBuffer.wrap(bytes);
        Header last = record.headers().lastHeader(part.header());
        ByteBuffer header = last == null || last.value() == null ? null : ByteBuffer.wrap(last.value());
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (JsonGenerator json = Json.MAPPER.createGenerator(text)) {
            RegisteredSchema schema = schemas.get(record.topic(), WireFormat.id(data, header));
            WireFormat.Payload payload = WireFormat.payload(data, header, schema);
            payload.codec().decode(payload.bytes(), json);
            json.flush();
            return new Decoded(text.toString(UTF_8), schema.id(), null);
        } catch (SchemaException | IOException e) {
            failures++;
            if (failures <= WARNINGS_MAX) {
                warnings.accept("partition " + record.partition() + ", offset " + record.offset() + ": the "
                        + part.word() + " is printed as base64: " + e.getMessage());
            } else if (failures == WARNINGS_MAX + 1) {
                warnings.accept("more records cannot be decoded; --json shows the reason for each");
            }
            return new Decoded(Base64.getEncoder().encodeToString(bytes), -1, String.valueOf(e.getMessage()));
        }
    }
}
