/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.subject;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** How serializers derive the subject of a record. */
public enum NamingStrategy {
    TOPIC,
    RECORD,
    TOPIC_RECORD;

    public static NamingStrategy of(Map<String, String> topicConfigs, boolean key) {
        String setting = key ? "confluent.key.subject.name.strategy" : "confluent.value.subject.name.strategy";
        String name = topicConfigs.getOrDefault(setting, "").strip();
        if (name.endsWith("TopicRecordNameStrategy")) {
            return TOPIC_RECORD;
        }
        return name.endsWith("RecordNameStrategy") ? RECORD : TOPIC;
    }

    /** Empty if the strategy needs a name that the schema lacks. */
    public Optional<String> subject(String topic, boolean key, Supplier<Optional<String>> recordName) {
        return switch (this) {
            case TOPIC -> Optional.of(topic + (key ? "-key" : "-value"));
            case RECORD -> recordName.get();
            case TOPIC_RECORD -> recordName.get().map(name -> topic + "-" + name);
        };
    }
}
