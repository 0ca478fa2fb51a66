/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.connect.sink.SinkConnector;

/** A sink whose tasks all have the same settings, and whose validation logs in to the target. */
public abstract class BatchSinkConnector extends SinkConnector {
    private Map<String, String> values;

    /** Throws {@link WrongSetting} unless the target can be used. */
    protected abstract void check(Settings settings);

    @Override
    public final String version() {
        return Settings.version();
    }

    @Override
    public final Config validate(Map<String, String> values) {
        return Settings.validate(config(), values, settings -> {
            check(settings);
            UnknownSettings.refuse(settings, config().names());
        });
    }

    @Override
    public final void start(Map<String, String> values) {
        this.values = new HashMap<>(values);
    }

    @Override
    public final List<Map<String, String>> taskConfigs(int maxTasks) {
        return Collections.nCopies(maxTasks, values);
    }

    @Override
    public final void stop() {}
}
