/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.common.config.types.Password;

/** The settings of a connector. All connectors name their server and their login in the same way. */
public final class Settings extends AbstractConfig {
    public static final String URL = "connection.url";
    public static final String USER = "connection.user";
    public static final String PASSWORD = "connection.password";
    public static final String RETRY_TIMEOUT = "retry.timeout.ms";

    private static final long DEFAULT_RETRY_TIMEOUT_MS = 60_000;

    private final SinkRules rules;

    public Settings(ConfigDef definition, Map<String, String> values) {
        super(definition, values, false);
        rules = SinkRules.of(values);
    }

    /** Defines the settings that every connector has. */
    public static ConfigDef define(String exampleUrl) {
        return new ConfigDef()
                .define(
                        URL,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        new ConfigDef.NonEmptyString(),
                        Importance.HIGH,
                        "The address of the server, such as " + exampleUrl)
                .define(USER, ConfigDef.Type.STRING, "", Importance.HIGH, "The user who logs in to the server.")
                .define(PASSWORD, ConfigDef.Type.PASSWORD, null, Importance.HIGH, "The password of this user.")
                .define(
                        RETRY_TIMEOUT,
                        ConfigDef.Type.LONG,
                        DEFAULT_RETRY_TIMEOUT_MS,
                        ConfigDef.Range.atLeast(0),
                        Importance.LOW,
                        "How long a task retries before it fails and shows the cause.");
    }

    /** Validates each setting. If all are valid, runs a check that may throw {@link WrongSetting}. */
    public static Config validate(ConfigDef definition, Map<String, String> values, Consumer<Settings> check) {
        Map<String, ConfigValue> results = definition.validateAll(values);
        if (results.values().stream().allMatch(result -> result.errorMessages().isEmpty())) {
            try {
                check.accept(new Settings(definition, values));
            } catch (WrongSetting e) {
                results.computeIfAbsent(e.setting(), ConfigValue::new).addErrorMessage(e.getMessage());
            }
        }
        return new Config(results.values().stream().toList());
    }

    /** The version of all connectors in this jar. "undefined" is Connect's word for none. */
    public static String version() {
        return Objects.requireNonNullElse(Settings.class.getPackage().getImplementationVersion(), "undefined");
    }

    public SinkRules rules() {
        return rules;
    }

    public String connectorName() {
        return String.valueOf(originals().get("name"));
    }

    public String url() {
        return getString(URL);
    }

    /** Empty without a login. */
    public String user() {
        return text(USER);
    }

    /** Empty if there is none. */
    public String password() {
        Password password = getPassword(PASSWORD);
        return password == null ? "" : password.value();
    }

    /** The value of an optional setting, or the empty string. */
    public String text(String setting) {
        return Objects.requireNonNullElse(getString(setting), "");
    }

    /** The value of a setting, or else the last part of the topic's name: Debezium puts the table there. */
    public String nameOrEndOfTopic(String setting, String topic) {
        String name = text(setting);
        return name.isEmpty() ? topic.substring(topic.lastIndexOf('.') + 1) : name;
    }
}
