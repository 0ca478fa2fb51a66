/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.plugin;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.apache.kafka.common.config.ConfigDef.Importance.HIGH;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/** Appends the value of each record to {@code file}, as a line. */
public final class FileSink extends SinkConnector {
    private Map<String, String> settings;

    @Override
    public ConfigDef config() {
        return TestSettings.common()
                .define("file", ConfigDef.Type.STRING, ConfigDef.NO_DEFAULT_VALUE, HIGH, "Where the values go.");
    }

    @Override
    public void start(Map<String, String> given) {
        settings = given;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int tasks) {
        return Collections.nCopies(tasks, settings);
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Appender.class;
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
        return "1";
    }

    public static final class Appender extends SinkTask {
        private Map<String, String> settings;

        @Override
        public void start(Map<String, String> given) {
            settings = given;
            TestSettings.failOnDemand(settings);
        }

        @Override
        public void put(Collection<SinkRecord> records) {
            TestSettings.failOnDemand(settings);
            List<String> lines = records.stream()
                    .map(record -> String.valueOf(record.value()))
                    .toList();
            try {
                Files.write(Path.of(settings.get("file")), lines, CREATE, APPEND);
            } catch (IOException e) {
                throw new ConnectException(e);
            }
        }

        @Override
        public void stop() {}

        @Override
        public String version() {
            return "1";
        }
    }
}
