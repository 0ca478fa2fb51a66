/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code SET} and a request may change. Only listed names are accepted, so that no address, login or class name
 * reaches a Kafka client. Immutable.
 */
public record Settings(Map<Setting, String> values) {
    public static final Settings DEFAULT = new Settings(Map.of());

    private static final String FORMATS = "JSON|JSON_SR|AVRO|PROTOBUF|PROTOBUF_NOSR|DELIMITED|KAFKA|NONE";

    /** A setting, and the values that it accepts. */
    public enum Setting {
        OFFSET_RESET("auto.offset.reset", "earliest|latest", "earliest or latest"),
        GUARANTEE(
                "processing.guarantee",
                "exactly_once|exactly_once_v2|at_least_once",
                "exactly_once_v2 or at_least_once"),
        COMMIT_INTERVAL_MS("commit.interval.ms", "\\d{1,5}", "a number below 100000"),
        CACHE_BYTES("cache.max.bytes.buffering", "\\d{1,12}", "a number"),
        IDLE_MS("max.task.idle.ms", "-1|\\d{1,7}", "a number below 10000000, or -1"),
        NAMES("sluice.sql.names", "upper|as_written", "upper or as_written"),
        KEY_FORMAT("ksql.persistence.default.format.key", FORMATS, "the name of a format"),
        VALUE_FORMAT("ksql.persistence.default.format.value", FORMATS, "the name of a format"),
        WRAP_SINGLE_VALUES("ksql.persistence.wrap.single.values", "true|false", "true or false"),
        TOPIC_PREFIX("ksql.output.topic.name.prefix", "[a-z0-9._-]{0,200}", "the start of a topic's name"),
        COLLECT_LIST_LIMIT("ksql.functions.collect_list.limit", "-?\\d{1,9}", "a number"),
        COLLECT_SET_LIMIT("ksql.functions.collect_set.limit", "-?\\d{1,9}", "a number");

        private final String key;
        private final String pattern;
        private final String expected;

        Setting(String key, String pattern, String expected) {
            this.key = key;
            this.pattern = "(?i)" + pattern;
            this.expected = expected;
        }

        public String key() {
            return key;
        }

        /** ksqlDB accepts the settings of Kafka Streams with and without its prefix. */
        static Optional<Setting> named(String name) {
            String key = name.replaceFirst("^ksql\\.streams\\.(consumer\\.)?", "")
                    .replace("statestore.cache.max.bytes", CACHE_BYTES.key);
            return Arrays.stream(values())
                    .filter(setting -> setting.key.equals(key))
                    .findFirst();
        }
    }

    public Settings {
        values = Map.copyOf(values);
    }

    /** Whether this is a setting of ksqlDB or of its Kafka clients that has no effect here. It deserves a warning. */
    public static boolean isIgnored(String name) {
        return Setting.named(name).isEmpty()
                && name.matches(
                        "(ksql|consumer|producer|max|num|fetch|compression|batch|linger|topology)\\..+|acks|replication\\.factor");
    }

    /** @throws SqlException for an unknown name or a wrong value */
    public Settings with(String name, String value) {
        if (isIgnored(name)) {
            return this;
        }
        Setting setting = known(name);
        if (!value.matches(setting.pattern)) {
            throw new SqlException("The setting " + name + " must be " + setting.expected + ", not '" + value + "'");
        }
        Map<Setting, String> changed = new HashMap<>(values);
        changed.put(setting, setting == Setting.TOPIC_PREFIX ? value : value.toLowerCase(Locale.ROOT));
        return new Settings(changed);
    }

    public Settings without(String name) {
        if (isIgnored(name)) {
            return this;
        }
        Map<Setting, String> changed = new HashMap<>(values);
        changed.remove(known(name));
        return new Settings(changed);
    }

    /** In lower case, except the prefix of topics. */
    public Optional<String> get(Setting setting) {
        return Optional.ofNullable(values.get(setting));
    }

    public Optional<Long> number(Setting setting) {
        return get(setting).map(Long::parseLong);
    }

    private static Setting known(String name) {
        return Setting.named(name)
                .orElseThrow(() -> new SqlException("A statement cannot change the setting " + name + "."
                        + Spelling.hint(
                                        name,
                                        Arrays.stream(Setting.values())
                                                .map(Setting::key)
                                                .toList())
                                .replace("`", "'")));
    }
}
