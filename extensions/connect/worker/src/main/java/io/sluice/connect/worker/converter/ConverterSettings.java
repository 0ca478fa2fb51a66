/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static org.apache.kafka.common.config.ConfigDef.Importance.HIGH;
import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.DataException;

/** The settings below {@code key.converter.} or {@code value.converter.}. All are optional. */
final class ConverterSettings {
    static final String RETRY_TIMEOUT = "retry.timeout.ms";
    static final String FORMAT = "format";

    private static final String STRATEGY = "subject.name.strategy";
    private static final String CACHE_SIZE = "schemas.cache.size";
    private static final String METADATA = "connect.meta.data";
    private static final Map<String, String> STRATEGY_CLASSES = Map.of(
            "io.confluent.kafka.serializers.subject.TopicNameStrategy", "topic",
            "io.confluent.kafka.serializers.subject.RecordNameStrategy", "record",
            "io.confluent.kafka.serializers.subject.TopicRecordNameStrategy", "topic-record");

    private final AbstractConfig config;
    private final boolean key;

    ConverterSettings(Map<String, ?> given, boolean key) {
        this.config = new AbstractConfig(withConfluents(), given, false);
        this.key = key;
    }

    static ConfigDef definition() {
        var text = ConfigDef.Type.STRING;
        var formats = ConfigDef.ValidString.in("avro", "json-schema");
        var strategies = ConfigDef.ValidString.in("topic", "record", "topic-record");
        ConfigDef definition = new ConfigDef()
                .define(FORMAT, text, "avro", formats, HIGH, "What a source writes. A sink reads all types.")
                .define(STRATEGY, text, "topic", strategies, LOW, "What a source names its subjects after.")
                .define(
                        RETRY_TIMEOUT,
                        ConfigDef.Type.INT,
                        60_000,
                        ConfigDef.Range.atLeast(0),
                        LOW,
                        "How long a task waits for the registry before it fails.")
                .define(
                        CACHE_SIZE,
                        ConfigDef.Type.INT,
                        1000,
                        ConfigDef.Range.atLeast(1),
                        LOW,
                        "How many schemas a source task remembers.");
        return OtherRegistry.define(definition);
    }

    /** With the settings that apply only under the class names of Confluent's converters. */
    static ConfigDef withConfluents() {
        var classes = ConfigDef.ValidString.in(
                Stream.concat(Stream.of(""), STRATEGY_CLASSES.keySet().stream().sorted())
                        .toArray(String[]::new));
        return SchemaChoice.define(OtherRegistry.defineConfluents(definition()))
                .define("key." + STRATEGY, ConfigDef.Type.STRING, "", classes, LOW, "Names the subjects of keys.")
                .define("value." + STRATEGY, ConfigDef.Type.STRING, "", classes, LOW, "Names the subjects of values.")
                .define(METADATA, ConfigDef.Type.BOOLEAN, true, LOW, "Whether Avro schemas get connect.* attributes.");
    }

    boolean isKey() {
        return key;
    }

    String part() {
        return key ? "key" : "value";
    }

    boolean writesAvro() {
        return config.getString(FORMAT).equals("avro");
    }

    boolean writesMetadata() {
        return config.getBoolean(METADATA);
    }

    int cacheSize() {
        return config.getInt(CACHE_SIZE);
    }

    Duration retryTimeout() {
        return Duration.ofMillis(config.getInt(RETRY_TIMEOUT));
    }

    /** @param record null if the schema has no name */
    String subject(String topic, String record) {
        String strategy =
                STRATEGY_CLASSES.getOrDefault(config.getString(part() + "." + STRATEGY), config.getString(STRATEGY));
        if (strategy.equals("topic")) {
            return topic + "-" + part();
        } else if (record == null) {
            throw new DataException("It is no struct with a name, so it needs " + STRATEGY + "=topic");
        }
        return strategy.equals("record") ? record : topic + "-" + record;
    }

    OtherRegistry otherRegistry() {
        return new OtherRegistry(config);
    }

    SchemaChoice schemaChoice(RegistryCalls registry) {
        return new SchemaChoice(config, part() + ".converter.", registry);
    }
}
