/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import io.sluice.schemas.client.RegistryClient;
import io.sluice.schemas.lookup.WireFormat;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;

/**
 * Connect's converter for the schema registry. It writes Avro or JSON Schema, and reads these and Protobuf. Stored
 * settings have the name of this class. Every worker creates one at its start, so that must load no schema library.
 */
public sealed class SchemaConverter implements Converter permits ConfluentConverter {
    private ConverterSettings settings;
    private RecordWriter writer;
    private RecordReader reader;
    private Supplier<RegistryClient> ofCluster = () -> {
        throw new TaskFailure("SchemaConverter has no login here. Use it as key.converter or value.converter");
    };

    @Override
    public ConfigDef config() {
        return ConverterSettings.definition();
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public void configure(Map<String, ?> given, boolean isKey) {
        // A stored connector may have other settings, which must stay without effect.
        Map<String, ?> declared = new HashMap<>(given);
        declared.keySet().retainAll(config().names());
        settings = new ConverterSettings(declared, isKey);
        RegistryCalls registry = new RegistryCalls(this::registries, settings.retryTimeout());
        writer = new RecordWriter(registry, settings);
        reader = new RecordReader(registry);
    }

    private List<RegistryClient> registries() {
        List<RegistryClient> others = settings.otherRegistry().clients();
        return others.isEmpty() ? List.of(ofCluster.get()) : others;
    }

    /** The login comes with its address and in no setting, so no setting can send it elsewhere. */
    void useCluster(Supplier<RegistryClient> registry) {
        ofCluster = registry;
    }

    @Override
    public byte[] fromConnectData(String topic, Schema schema, Object value) {
        return value == null ? null : convert("written to", topic, () -> writer.write(topic, schema, value));
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte[] data) {
        return toConnectData(topic, null, data);
    }

    @Override
    public SchemaAndValue toConnectData(String topic, Headers headers, byte[] data) {
        if (data == null) {
            return SchemaAndValue.NULL;
        }
        String name = settings.isKey() ? WireFormat.KEY_HEADER : WireFormat.VALUE_HEADER;
        Header header = headers == null ? null : headers.lastHeader(name);
        ByteBuffer id = header == null ? null : Utils.wrapNullable(header.value());
        return convert("read from", topic, () -> reader.read(topic, ByteBuffer.wrap(data), id));
    }

    /** Avro looks for its extensions in the thread's class loader, where a plugin may have another Avro. */
    private synchronized <T> T convert(String action, String topic, Supplier<T> conversion) {
        Thread thread = Thread.currentThread();
        ClassLoader ofPlugin = thread.getContextClassLoader();
        thread.setContextClassLoader(SchemaConverter.class.getClassLoader());
        try {
            return conversion.get();
        } catch (RuntimeException e) {
            // Users see only the root cause, so this line must be it.
            DataException refusal = new DataException(
                    "A " + settings.part() + " can't be " + action + " " + topic + ": " + e.getMessage());
            refusal.addSuppressed(e);
            throw refusal;
        } finally {
            thread.setContextClassLoader(ofPlugin);
        }
    }
}
