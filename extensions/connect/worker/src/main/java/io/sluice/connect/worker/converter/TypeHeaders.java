/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import java.io.IOException;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.storage.Converter;

/**
 * JSON without a schema does not show the unit of a time, nor that a string is base64. This adds a header
 * {@code sluice.TYPE.FIELD} for each such field of Debezium's rows, and leaves keys and values as they are. The headers
 * are empty, because Connect tries to parse the value of every header that a sink reads. For a sink, {@link ExactJson} reads.
 */
public final class TypeHeaders implements Converter {
    private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";
    private static final byte[] EMPTY = {};
    private static final long MILLIS_OF_YEAR_10000 = 253_402_300_800_000L;
    private static final long MICROS_OF_YEAR_9999 = 253_370_764_800_000_000L;

    private final Converter json;
    private final ExactJson reader;

    private TypeHeaders(Converter json, boolean forValues) {
        this.json = json;
        this.reader = new ExactJson(forValues);
    }

    /** Returns any other converter than that for JSON without schemas as it is, and also null. */
    public static Converter around(Converter converter, String setting, Map<String, ?> settings) {
        boolean schemaless = converter != null
                && converter.getClass().getName().equals(JSON)
                && "false".equalsIgnoreCase(String.valueOf(settings.get(setting + ".schemas.enable")));
        return schemaless ? new TypeHeaders(converter, setting.startsWith("value")) : converter;
    }

    @Override
    public byte[] fromConnectData(String topic, Headers headers, Schema schema, Object value) {
        if (headers != null && value instanceof Struct struct) {
            String name = Attributes.name(struct.schema());
            if (name.endsWith(".Envelope")) {
                describeRow(struct, "after", headers);
                // A sink finds the row of a table without a key by its old values.
                describeRow(struct, "before", headers);
            } else if (name.endsWith(".Key") || name.endsWith(".Value")) {
                describe(struct, false, headers);
            }
        }
        return json.fromConnectData(topic, headers, schema, value);
    }

    @Override
    public byte[] fromConnectData(String topic, Schema schema, Object value) {
        return json.fromConnectData(topic, schema, value);
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte[] value) {
        return value == null ? SchemaAndValue.NULL : new SchemaAndValue(null, reader.read(value));
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        json.configure(settings, isKey);
    }

    @Override
    public void close() throws IOException {
        json.close();
    }

    private static void describeRow(Struct envelope, String name, Headers headers) {
        Field field = envelope.schema().field(name);
        if (field != null && envelope.get(field) instanceof Struct row) {
            describe(row, true, headers);
        }
    }

    private static void describe(Struct row, boolean inEnvelope, Headers headers) {
        for (Field field : row.schema().fields()) {
            Object value = row.get(field);
            String type = value == null ? null : type(field.schema(), value, inEnvelope);
            if (type != null) {
                add("sluice." + type + "." + field.name(), headers);
            }
        }
    }

    private static void add(String name, Headers headers) {
        if (headers.lastHeader(name) == null) {
            headers.add(name, EMPTY);
        }
    }

    /** Returns null if the value needs no header. */
    private static String type(Schema schema, Object value, boolean inEnvelope) {
        Schema item = schema.type() == Schema.Type.ARRAY ? schema.valueSchema() : schema;
        return switch (Attributes.name(item)) {
            case "io.debezium.time.Time", "io.debezium.time.Timestamp", Time.LOGICAL_NAME, Timestamp.LOGICAL_NAME ->
                "millis";
            case "io.debezium.time.MicroTime" -> "micros";
            case "io.debezium.time.MicroTimestamp" -> isUsual(value) ? null : "micros";
            case "io.debezium.time.NanoTime", "io.debezium.time.NanoTimestamp" -> "nanos";
            case "io.debezium.data.Json" -> inEnvelope ? null : "json";
            case "io.debezium.data.Bits" -> inEnvelope ? null : "bytes";
            case "" -> item.type() == Schema.Type.BYTES ? "bytes" : null;
            default -> null;
        };
    }

    /** The sink reads these numbers (the years 1978 to 9998) as microseconds anyway, so most rows need no header. */
    private static boolean isUsual(Object value) {
        return value instanceof Long micros && micros >= MILLIS_OF_YEAR_10000 && micros < MICROS_OF_YEAR_9999;
    }
}
