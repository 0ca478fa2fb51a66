/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/** {@link SchemaConverter} with the settings of Confluent's converters, whose class names select it. */
public abstract sealed class ConfluentConverter extends SchemaConverter {
    /** Writes Avro. */
    public static final class Avro extends ConfluentConverter {
        public Avro() {
            super("avro");
        }
    }

    /** Writes JSON with the id of a JSON Schema. */
    public static final class JsonSchema extends ConfluentConverter {
        public JsonSchema() {
            super("json-schema");
        }
    }

    private final String format;
    private Collection<String> refusedInSource;
    private Collection<String> refusedInSink;

    private ConfluentConverter(String format) {
        this.format = format;
    }

    @Override
    public ConfigDef config() {
        return ConverterSettings.withConfluents();
    }

    @Override
    public void configure(Map<String, ?> given, boolean isKey) {
        var check = new ConverterCheck(getClass(), isKey ? "key.converter" : "value.converter", given);
        refusedInSource = check.refusals(true).values();
        refusedInSink = check.refusals(false).values();
        Map<String, Object> all = new HashMap<>(given);
        all.putIfAbsent(ConverterSettings.FORMAT, format);
        super.configure(all, isKey);
    }

    @Override
    public byte[] fromConnectData(String topic, Schema schema, Object value) {
        requireNone(refusedInSource);
        return super.fromConnectData(topic, schema, value);
    }

    @Override
    public SchemaAndValue toConnectData(String topic, Headers headers, byte[] data) {
        requireNone(refusedInSink);
        return super.toConnectData(topic, headers, data);
    }

    /** No validation has seen the worker's default converter, or a connector whose plugin was removed later. */
    private static void requireNone(Collection<String> refusals) {
        if (!refusals.isEmpty()) {
            throw new TaskFailure(String.join(" ", refusals));
        }
    }
}
