/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;

/**
 * Writes records to a bucket or a folder, exactly once. The checkpoints belong to the files, so a reset of the offsets
 * leaves them alone: it would store the records twice.
 */
public final class FilesSinkConnector extends SinkConnector {
    /** All attempts at a silent server must end before the request for the validation does. */
    private static final int PROBE_TIMEOUT_MS_MAX = 8_000;

    private Map<String, String> values;

    @Override
    public String version() {
        return Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), "undefined");
    }

    @Override
    public ConfigDef config() {
        return FilesSettings.definition();
    }

    @Override
    public Config validate(Map<String, String> values) {
        Map<String, ConfigValue> results = new HashMap<>(config().validateAll(values));
        for (String name : values.keySet()) {
            // With a misspelt endpoint, the requests would go to Amazon.
            if (name.startsWith("s3.") && !results.containsKey(name)) {
                refuse(results, name, "This sink has no setting " + name + ". Correct or remove it");
            }
        }
        for (String name : List.of("key.converter", "value.converter", "header.converter")) {
            if (values.get(name) == null) {
                refuse(
                        results,
                        name,
                        "Set " + name + ", because the default one changes some records."
                                + " org.apache.kafka.connect.converters.ByteArrayConverter keeps them as they are");
            }
        }
        if (results.values().stream().allMatch(result -> result.errorMessages().isEmpty())) {
            var settings = new FilesSettings(values);
            int timeoutMs = Math.min(settings.getInt(FilesSettings.TIMEOUT), PROBE_TIMEOUT_MS_MAX);
            try (ObjectStore store = settings.openStore(timeoutMs)) {
                new StoreProbe(store).run();
            } catch (IOException | IllegalArgumentException e) {
                refuse(results, FilesSettings.URL, FilesSettings.explain(e));
            }
        }
        return new Config(List.copyOf(results.values()));
    }

    private static void refuse(Map<String, ConfigValue> results, String name, String reason) {
        results.computeIfAbsent(name, ConfigValue::new).addErrorMessage(reason);
    }

    @Override
    public void start(Map<String, String> values) {
        this.values = new HashMap<>(values);
    }

    @Override
    public Class<? extends Task> taskClass() {
        return FilesSinkTask.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return Collections.nCopies(maxTasks, values);
    }

    @Override
    public void stop() {}
}
