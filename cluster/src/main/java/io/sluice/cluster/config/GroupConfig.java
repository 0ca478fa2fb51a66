/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import io.sluice.settings.ConfigCatalog;
import java.util.Map;

/** The effective value of every group setting for one group; see {@link GroupConfigs}. */
public record GroupConfig(Map<String, String> values) {
    public GroupConfig {
        values = Map.copyOf(values);
    }

    public String string(String key) {
        return values.get(ConfigCatalog.GROUP.get(key).name());
    }

    public int intValue(String key) {
        return Integer.parseInt(string(key));
    }

    public boolean booleanValue(String key) {
        return Boolean.parseBoolean(string(key));
    }
}
