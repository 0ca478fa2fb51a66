/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.refusal;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.runtime.ConnectorConfig;
import org.apache.kafka.connect.runtime.InternalSinkRecord;
import org.apache.kafka.connect.runtime.TransformationStage;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfig;
import org.apache.kafka.connect.runtime.errors.ProcessingContext;
import org.apache.kafka.connect.runtime.isolation.LoaderSwap;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.apache.kafka.connect.util.ConnectorTaskId;

/** The converters and transformations of a sink, outside a task. It returns null for a record that they filter out. */
final class RecordConversion implements Function<ConsumerRecord<byte[], byte[]>, SinkRecord>, AutoCloseable {
    private final Plugins plugins;
    private final Converter keys;
    private final Converter values;
    private final HeaderConverter headers;
    private final List<TransformationStage<SinkRecord>> stages;

    RecordConversion(Worker worker, String connector, Map<String, String> settings) {
        plugins = worker.getPlugins();
        ConnectorConfig own = new ConnectorConfig(plugins, settings);
        keys = create(plugins::newConverter, "key.converter", own, worker);
        values = create(plugins::newConverter, "value.converter", own, worker);
        headers = create(plugins::newHeaderConverter, "header.converter", own, worker);
        stages = own.transformationStages(plugins, new ConnectorTaskId(connector, -1), worker.metrics());
    }

    private interface Factory<T> {
        T create(AbstractConfig settings, String classSetting, String versionSetting);
    }

    private static <T> T create(Factory<T> factory, String setting, ConnectorConfig own, Worker worker) {
        String version = setting + "." + WorkerConfig.PLUGIN_VERSION_SUFFIX;
        T named = factory.create(own, setting, version);
        return named != null ? named : factory.create(worker.config(), setting, version);
    }

    @Override
    public SinkRecord apply(ConsumerRecord<byte[], byte[]> raw) {
        SchemaAndValue key = in(keys, () -> keys.toConnectData(raw.topic(), raw.headers(), raw.key()));
        SchemaAndValue value = in(values, () -> values.toConnectData(raw.topic(), raw.headers(), raw.value()));
        SinkRecord record = new SinkRecord(
                raw.topic(),
                raw.partition(),
                key.schema(),
                key.value(),
                value.schema(),
                value.value(),
                raw.offset(),
                raw.timestamp() < 0 ? null : raw.timestamp(),
                raw.timestampType());
        for (var header : raw.headers()) {
            record.headers()
                    .add(
                            header.key(),
                            in(headers, () -> headers.toConnectHeader(raw.topic(), header.key(), header.value())));
        }
        for (TransformationStage<SinkRecord> stage : stages) {
            record = record == null ? null : stage.apply(record);
        }
        // A transformation may build a record that has forgotten where it comes from.
        return record == null ? null : new InternalSinkRecord(new ProcessingContext<>(raw), record);
    }

    private SchemaAndValue in(Object plugin, Supplier<SchemaAndValue> call) {
        LoaderSwap swap = plugins.withClassLoader(plugin.getClass().getClassLoader());
        try (swap) {
            return call.get();
        }
    }

    @Override
    public void close() throws IOException {
        try (keys;
                values;
                headers) {
            stages.forEach(TransformationStage::close);
        }
    }
}
