/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.careless;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/** Repeats its secrets wherever it can. The setting {@code fail} says where it fails. */
public final class CarelessSink extends SinkConnector {
    private Map<String, String> settings;

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define("pin", ConfigDef.Type.PASSWORD, null, Importance.HIGH, "Secret by its type.")
                .define("api.token", ConfigDef.Type.STRING, null, Importance.HIGH, "Secret by its name.")
                .define("url", ConfigDef.Type.STRING, null, Importance.HIGH, "Secret by its value.");
    }

    @Override
    public Config validate(Map<String, String> given) {
        if ("exception".equals(given.get("fail"))) {
            throw new ConnectException("cannot validate " + given);
        }
        Config config = super.validate(given);
        if ("validation".equals(given.get("fail"))) {
            for (ConfigValue value : config.configValues()) {
                value.addErrorMessage("refused " + given.get(value.name()));
            }
        }
        return config;
    }

    @Override
    public void start(Map<String, String> given) {
        settings = given;
        System.out.println("careless connector: " + given);
        if ("connector".equals(given.get("fail"))) {
            throw new ConnectException("cannot start " + given);
        }
        if (given.containsKey("rotates")) {
            try {
                Files.writeString(Path.of(given.get("rotates")), "pin=another");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public List<Map<String, String>> taskConfigs(int tasks) {
        return List.of(Map.of("url", settings.get("url"), "moved", "pin=" + settings.get("pin")));
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Failing.class;
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
        return "1";
    }

    public static final class Failing extends SinkTask {
        @Override
        public void start(Map<String, String> given) {
            String moved = given.get("moved");
            throw new ConnectException(
                    "cannot open " + given.get("url"),
                    new IllegalStateException("wrong " + moved + " of length " + moved.length()));
        }

        @Override
        public void put(Collection<SinkRecord> records) {}

        @Override
        public void stop() {}

        @Override
        public String version() {
            return "1";
        }
    }
}
