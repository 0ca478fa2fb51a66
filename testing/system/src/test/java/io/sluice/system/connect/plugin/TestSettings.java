/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.plugin;

import static org.apache.kafka.common.config.ConfigDef.Importance.HIGH;
import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.ConnectException;

/** What both connectors of the test plugin have: a secret, and a way to fail. */
final class TestSettings {
    private TestSettings() {}

    /** Only its type tells that {@code pin} is secret. */
    static ConfigDef common() {
        return new ConfigDef()
                .define("password", ConfigDef.Type.PASSWORD, null, HIGH, "A secret.")
                .define("pin", ConfigDef.Type.PASSWORD, null, LOW, "Another secret.")
                .define("fail.file", ConfigDef.Type.STRING, null, LOW, "Tasks fail while this file exists.");
    }

    /** The message has the password, as that of a careless driver would. */
    static void failOnDemand(Map<String, String> settings) {
        String file = settings.get("fail.file");
        if (file != null && Files.exists(Path.of(file))) {
            String login = settings.containsKey("password") ? " with the password " + settings.get("password") : "";
            throw new ConnectException("the task can't go on", new IllegalStateException("failed on demand" + login));
        }
    }
}
